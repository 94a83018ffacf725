//! The decisions of the ReplicaSet and StatefulSet controllers: which pod to create or delete next.

use super::{Objects, PodName};

/// One step toward the desired number of replicas.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    Create(PodName),
    Delete(PodName),
}

/// Returns the next step of a ReplicaSet, which ignores terminating pods and gives each new pod a new name. To scale
/// down, it deletes pending pods first, then pods that aren't ready, then pods on the node with the most replicas, then
/// the newest pod (`ActivePodsWithRanks` in Kubernetes).
pub(super) fn replica_set(objects: &Objects) -> Option<Step> {
    let active = objects.live();
    if active.len() < objects.wanted {
        return Some(Step::Create(PodName(objects.revision)));
    }
    let victim = active.iter().max_by_key(|(name, pod)| {
        (!pod.is_running, !objects.is_ready(pod), objects.on(pod.machine).len(), *name)
    });
    victim.filter(|_| active.len() > objects.wanted).map(|(name, _)| Step::Delete(*name))
}

/// Returns the next step of a StatefulSet with the default policy, `OrderedReady`. A pod is created only when all lower
/// ordinals are ready. Pods are deleted one at a time, highest ordinal first (`updateStatefulSet` in Kubernetes).
pub(super) fn stateful_set(objects: &Objects) -> Option<Step> {
    for name in (0..).take(objects.wanted).map(PodName) {
        match objects.pods.get(&name) {
            None => return Some(Step::Create(name)),
            Some(pod) if !objects.is_ready(pod) => return None,
            Some(_) => {}
        }
    }
    let (name, pod) = objects.pods.iter().skip(objects.wanted).next_back()?;
    let first_unready = objects.pods.iter().find(|(_, pod)| !objects.is_ready(pod)).map(|(name, _)| name);
    let may_delete = !pod.is_ending && (objects.is_ready(pod) || first_unready == Some(name));
    may_delete.then_some(Step::Delete(*name))
}
