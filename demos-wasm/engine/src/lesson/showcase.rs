//! The content of a demo's showcase.

use crate::scene::Scene;
use crate::sim::Intervention;

/// What a demo shows at one moment when a page embeds it with `showcase = true`; see
/// [`Demo::showcase`](crate::figure::Demo::showcase).
#[derive(Debug, Clone)]
pub struct Showcase {
    pub(crate) scene: Scene,
    pub(crate) text: String,
    pub(crate) action: Option<(String, Vec<Intervention>)>,
}

impl Showcase {
    /// Creates a showcase from a scene and a few plain sentences about it. Screen readers announce the text whenever it
    /// changes, so don't describe routine steps.
    pub fn new(scene: impl Into<Scene>, text: impl Into<String>) -> Self {
        Self { scene: scene.into(), text: text.into(), action: None }
    }

    /// Adds the main button, which applies these interventions. It is disabled while there are none.
    #[must_use]
    pub fn with_action(
        self,
        label: impl Into<String>,
        interventions: impl IntoIterator<Item = Intervention>,
    ) -> Self {
        Self { action: Some((label.into(), interventions.into_iter().collect())), ..self }
    }
}
