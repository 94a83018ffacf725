//! Draws the Kubernetes demo, showing the pods that the API server lists beside the pods that actually run on the
//! nodes.

pub(super) mod history;

use super::ghost::{pod_running_twice, running};
use super::node::{API, CONTROLLER, GRACE, Health, MACHINES, Message, Objects, Pod, PodName};
use super::{FORCE, Kubernetes, LESS, MORE, listed};
use demos_engine::figure::{Demo, Moment};
use demos_engine::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, MessageStyle, Part, Side, Silhouette, Style, Token, Transit, parts,
};
use demos_engine::scene::{Scene, duration};
use demos_engine::sim::{NodeId, TimerId};
use history::Event;

type View<'a> = Moment<'a, Kubernetes>;

/// The time without a heartbeat after which the drawing shows the controller's timer for the silent node, in
/// milliseconds.
const OVERDUE: u64 = 15_000;
/// The status label of a pod that is still running although the API server no longer wants it.
const UNWANTED: &str = "still running";
const EXCLAMATION: Icon = Icon::stroked("warning", "M12 4v10M12 20v.01");

pub(super) fn draw(moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440);
    layout(&mut drawing, moment);
    if let Some((area, headline)) = drawing.area("outcome").zip(headline(&drawing, moment)) {
        drawing.arrange_in(area, headline);
    }

    for id in [CONTROLLER].into_iter().chain(MACHINES) {
        drawing.wire((id, API));
    }
    suggest_walls(&mut drawing);

    messages(&mut drawing, moment);
    history::describe(&mut drawing, &moment.log);
    drawing.into()
}

/// Places the actors and the buttons, and reserves the area named `outcome` for the headline.
fn layout(drawing: &mut Drawing, moment: &View<'_>) {
    let controller = controller(drawing, moment);
    let api = api_server(drawing, moment);
    let [first_worker, second_worker] = MACHINES.map(|id| worker(drawing, moment, id));

    let outcome = Part::space().named("outcome").min_size((0, 32));
    let gap = || Part::space().grow(1);
    let labels = [(MORE, "Scale\nup"), (LESS, "Scale\ndown"), (FORCE, "Force-\ndelete")];
    let buttons = labels.into_iter().filter_map(|(request, label)| moment.button(API, request, label));
    let buttons = Part::row(buttons).gap(0);

    let is_wide = drawing.is_wide();
    drawing.arrange(if is_wide {
        let api = Part::column([gap(), api, Part::column([buttons]).grow(1)]).gap(0);
        let outcome = outcome.min_size((0, 40));
        let workers = Part::column([first_worker.grow(1), outcome, second_worker.grow(1)]).gap(0);
        Part::row([controller, Part::space().grow(4), api, Part::space().grow(5), workers.padding(8, 0)])
    } else {
        // The outcome shares the row of the buttons, if there are any.
        let [top, bottom] = match moment.button(API, MORE, "") {
            Some(_) => [Part::row([outcome.grow(1), buttons]).gap(0), Part::space()],
            None => [Part::space(), outcome],
        };
        Part::column([
            top,
            Part::row([controller, gap(), api]),
            gap(),
            Part::row([first_worker, gap(), second_worker]),
            bottom,
        ])
        .gap(0)
    });
}

/// Suggests where to draw a network partition that isolates a worker or the controller.
fn suggest_walls(drawing: &mut Drawing) {
    // A wall beside a node leaves room on its wire for a lost message. On a phone, only the first worker gets one.
    let worker_count = drawing.pick(2, 1);
    for area in MACHINES.map(|id| drawing.area(id)).into_iter().flatten().take(worker_count) {
        let x = area.x - 24;
        let y = area.y - 22;
        let wall_at_left = [(x, area.y), (x, area.bottom())];
        let wall_above = [(area.x, y), (area.right() + 12, y)];
        let [from, to] = drawing.pick(wall_at_left, wall_above);
        drawing.suggest_wall(from, to);
    }

    if let Some(area) = drawing.area(CONTROLLER) {
        let x = area.right() + drawing.pick(40, 24);
        drawing.suggest_wall((x, area.y), (x, area.bottom()));
    }
}

/// The objects that the API server stores.
fn stored<'a>(moment: &View<'a>) -> &'a Objects {
    &moment.world.node(API).process.objects
}

/// A hexagon of this scale, or without one, a chip for a list.
fn shape(label: &str, scale: Option<i64>) -> Token {
    match scale {
        Some(scale) => Token::emblem(Icon::HEXAGON, label).scaled(scale),
        None => Token::chip(label).scaled(90),
    }
}

/// A pod, in the color of its node.
fn pod(drawing: &Drawing, name: PodName, node: NodeId, scale: Option<i64>) -> Token {
    let label = name.to_string();
    shape(&label, scale).color(drawing.color_of(node)).key(label)
}

/// Arranges at most `rows` tokens: hexagons in a row or, without a `scale`, chips in a column. If there are too many, a
/// note such as “3 more” replaces the first ones.
fn pod_list(mut pods: Vec<Token>, scale: Option<i64>, rows: usize) -> Part {
    if pods.len() > rows {
        let omitted = pods.drain(..=pods.len() - rows).count();
        pods.insert(0, Token::note(format!("{omitted} more")));
    }

    if scale.is_some() { Part::row(pods).gap(10) } else { Part::column(pods).gap(4) }
}

/// Fills `actor` with the largest form of its pods that doesn't enlarge it, or with a list of two rows if none fits.
///
/// `contents` builds a form from the scale of its hexagons (`None` for a list of chips) and its maximum number of
/// entries. `scale` and `rows` are the largest values to try.
fn fitted(
    drawing: &Drawing,
    actor: &Actor,
    scale: Option<i64>,
    rows: usize,
    contents: &dyn Fn(Option<i64>, usize) -> Part,
) -> Part {
    // Try ever smaller hexagons, and then ever shorter lists.
    let scales = scale.into_iter().flat_map(|largest| [100, 85, 70].map(|percent| largest * percent / 100));
    let hexagons = scales.map(|scale| (Some(scale), rows));
    let lists = (3..=rows).rev().map(|rows| (None, rows));
    let forms = hexagons.chain(lists);

    // A caption's position is rounded, which can hide a growth of one unit in its direction.
    let probes = [Side::Below, Side::Right].map(|side| actor.clone().caption(side));
    let size = |part: &Part| drawing.size_within(drawing.bounds().width, part);
    let fits = |part: &Part| {
        probes.iter().all(|probe| size(&probe.clone().holding(part.clone())) == size(&probe.clone().into()))
    };

    let form = forms.map(|(scale, rows)| contents(scale, rows)).find(fits);
    actor.clone().holding(form.unwrap_or_else(|| contents(None, 2)))
}

/// Returns the workers whose heartbeats are overdue or that the controller no longer considers ready, each with the
/// length of its silence in milliseconds.
fn silences(moment: &View<'_>) -> Vec<(NodeId, u64)> {
    let controller = &moment.world.node(CONTROLLER).process;
    let silence = |id: NodeId| {
        let heartbeat = moment
            .log
            .events::<Event>()
            .rfind(|logged| logged.node == id && *logged.event == Event::Heartbeat);
        let heartbeat_at = heartbeat.map_or(0, |logged| logged.at.0);
        // This time is from the controller's own clock, so limit it to the present.
        let heard_at = controller.machine(id).heard_at.min(moment.log.now());
        (id, moment.log.now().saturating_sub(heartbeat_at.max(heard_at)))
    };

    let is_overdue =
        |(id, time): &(NodeId, u64)| *time >= OVERDUE || controller.machine(*id).health > Health::Ready;
    MACHINES.into_iter().map(silence).filter(is_overdue).collect()
}

/// Formats milliseconds as minutes and seconds, or as hours if the minutes don't fit.
fn clock(time: u64) -> String {
    match time / 60_000 {
        minutes @ ..100 => format!("{minutes}:{:02}", time / 1_000 % 60),
        minutes => format!("{} h", minutes / 60),
    }
}

/// Draws the controller with the first of these that applies: a note that it has no cache, a note that both workers are
/// silent, the timer of one silent worker, or the pods in its cache.
fn controller(drawing: &mut Drawing, moment: &View<'_>) -> Part {
    let node = &moment.world.node(CONTROLLER).process;
    let has_cache = node.has_read && moment.world.is_up(CONTROLLER);
    let summary =
        |objects: &Objects| (objects.wanted, Vec::from_iter(objects.live().iter().map(|(name, _)| *name)));
    let is_stale = has_cache && summary(&node.objects) != summary(stored(moment));

    let silences = silences(moment);
    let actor = Actor::of(CONTROLLER, Silhouette::Server).size(drawing.pick((136, 172), (100, 124)));

    let content = if !has_cache {
        Token::note("no cache")
    } else if silences.len() > 1 {
        drawing.describe("The controller has had no heartbeat from either node");
        Token::column([Token::text("both nodes\nsilent").bold(), Token::note("no eviction")]).key("timer")
    } else if let [(id, time)] = silences[..] {
        drawing.describe(format!("The controller has had no heartbeat from {id} for {}", duration(time)));
        let limit = GRACE + node.rules.toleration;
        Token::column([
            Token::text(format!("{id} silent")).color(drawing.color_of(id)),
            Token::gauge(time, limit, clock(time)).scaled(drawing.pick(150, 120)),
            Token::text(format!("limit {}", clock(limit))).bold(),
        ])
        .gap(2)
        .key("timer")
    } else {
        cached_pods(drawing, &node.objects, is_stale)
    };

    actor.status(if is_stale { "stale cache" } else { "" }).holding(content)
}

/// The pods in the controller's cache. The desired number is shown only if it differs or the cache is stale.
fn cached_pods(drawing: &mut Drawing, cache: &Objects, is_stale: bool) -> Token {
    let wanted = cache.wanted;
    let seen = cache.live();
    drawing.describe(format!("The controller’s cache has {wanted} desired and {} observed", seen.len()));

    let scale = if seen.len() > 2 { drawing.pick(135, 100) } else { drawing.pick(210, 170) };
    let hexagon = || Token::icon(Icon::HEXAGON).scaled(scale);
    let pods = seen.iter().take(3).map(|(_, pod)| hexagon().color(drawing.color_of(pod.machine)));
    let goal = (is_stale || wanted != seen.len()).then(|| Token::text(format!("wants {wanted}")).bold());

    let count = Token::text(format!("sees {}", seen.len())).bold();
    let pods = Token::row(pods).min_size(0, drawing.size_of(&hexagon()).1);
    Token::column(goal.into_iter().chain([pods, count])).key("cache")
}

/// Returns a pod's status according to the API server.
fn status(moment: &View<'_>, pod: &Pod) -> &'static str {
    match (pod.is_ending, stored(moment).unreachable.contains(&pod.machine)) {
        (true, _) => "Terminating",
        (false, true) => "not ready",
        (false, false) if pod.is_running => "Running",
        (false, false) => "Pending",
    }
}

/// The API server's record of each pod, followed by slots for the missing ones. With a `scale`, each is a hexagon above
/// its label. Without one, it is a chip beside its label.
fn records(drawing: &Drawing, moment: &View<'_>, scale: Option<i64>) -> Vec<Token> {
    let objects = stored(moment);
    let missing = objects.wanted.saturating_sub(objects.pods.len());
    let labeled = |token, label| match scale {
        Some(_) => Token::column([token, label]),
        None => Token::row([token, Token::min_size(label, drawing.pick(84, 64), 0)]),
    };

    let mut records = Vec::new();
    for (name, record) in &objects.pods {
        let status = status(moment, record);
        let token = pod(drawing, *name, record.machine, scale);
        let token = match status {
            "Running" => token,
            "not ready" if scale.is_none() => token.style(Style::Outline),
            "not ready" => token.style(Style::Outline).with_badge(Icon::QUESTION, Color::Ink),
            _ => token.style(Style::Dashed),
        };

        let label = match status {
            // The API server still lists a crashed node's pods as ready until the controller notices the silence.
            "Running" if !moment.world.is_up(record.machine) => "stale".to_owned(),
            "Running" if scale.is_some() => record.machine.to_string(),
            _ => status.to_owned(),
        };
        let label = Token::note(label).color(drawing.color_of(record.machine));
        records.push(labeled(token, label).key(name.to_string()));
    }

    // A list has one row for all missing pods.
    let slot_count = if scale.is_some() { missing } else { missing.min(1) };
    for index in 0..slot_count {
        let name = if scale.is_none() && missing > 1 { format!("{missing} pods") } else { "pod".to_owned() };
        let slot = shape(&name, scale).style(Style::Dashed).color(Color::Gray);
        records.push(labeled(slot, Token::note("missing")).key(format!("missing {index}")));
    }

    records
}

/// Draws the API server with the desired number of pods and its record of each pod.
fn api_server(drawing: &mut Drawing, moment: &View<'_>) -> Part {
    let objects = stored(moment);
    let wanted = format!("wants {}", objects.wanted);
    let title = Token::text(format!("{wanted} pod{}", if objects.wanted == 1 { "" } else { "s" }));

    let scale = match objects.pods.len().max(objects.wanted) {
        ..=2 => Some(drawing.pick(140, 115)),
        3 => drawing.pick(Some(90), None),
        _ => None,
    };

    let pods =
        objects.pods.iter().map(|(name, pod)| format!("{name} {} on {}", status(moment, pod), pod.machine));
    drawing.describe(format!("The API server {}", listed([wanted].into_iter().chain(pods))));

    let remark = remark(drawing, moment);
    let title = title.bold().scaled(drawing.pick(180, if remark.is_some() { 110 } else { 150 }));
    let heading = Token::column([title].into_iter().chain(remark)).gap(0);

    // A reader can scale up, so a phone needs room for three pods and an evicted one.
    let height = if moment.button(API, MORE, "").is_some() { 182 } else { 156 };
    let actor = Actor::of(API, Silhouette::Store).size(drawing.pick((240, 256), (176, height)));
    let rows_max = drawing.pick(6, 5);
    fitted(drawing, &actor, scale, rows_max, &|scale, rows| {
        let pods = pod_list(records(drawing, moment, scale), scale, rows);
        Part::column(parts![heading.clone(), pods]).gap(drawing.pick(16, 6))
    })
}

/// A note below the API server's title: which workers are unreachable, or else why the pods' numbers have gaps.
fn remark(drawing: &Drawing, moment: &View<'_>) -> Option<Token> {
    let objects = stored(moment);
    let is_stateful_set = moment.world.node(API).process.rules.is_named;
    // A StatefulSet reuses a pod's name, so it can't replace a pod that is still terminating.
    let is_blocked = is_stateful_set
        && objects.pods.values().any(|pod| pod.is_ending && objects.unreachable.contains(&pod.machine));
    // The names are sorted, so without a gap they are 1, 2, 3 and so on.
    let has_gap = objects.pods.keys().zip(1..).any(|(name, number)| name.0 != number);

    match objects.unreachable.iter().collect::<Vec<_>>()[..] {
        [id] if is_blocked => {
            let text = drawing
                .pick(format!("no replacement while\n{id} is NotReady"), format!("waits: {id} NotReady"));
            Some(Token::note(text).color(drawing.color_of(*id)))
        }
        [id] => Some(Token::note(format!("{id} NotReady")).color(drawing.color_of(*id))),
        [_, _] => Some(Token::note("nodes NotReady")),
        _ if has_gap && !is_stateful_set => Some(Token::note("names are arbitrary")),
        _ => None,
    }
}

/// Draws a worker node with the pods that are actually running on it.
fn worker(drawing: &mut Drawing, moment: &View<'_>, id: NodeId) -> Part {
    let names: Vec<PodName> =
        running(moment.world).into_iter().filter(|(node, _)| *node == id).map(|(_, name)| name).collect();
    let objects = stored(moment);
    let state = |name: &PodName| match objects.pods.get(name).filter(|pod| pod.machine == id) {
        Some(pod) if objects.is_ready(pod) => "gets traffic",
        Some(pod) if !pod.is_ending => "no traffic",
        _ => UNWANTED,
    };

    let is_unwanted = names.iter().any(|name| state(name) == UNWANTED);
    let scale = match names.len() {
        0 | 1 => Some(drawing.pick(155, 135)),
        // A badge between two hexagons could belong to either.
        2 if !is_unwanted => Some(drawing.pick(120, 92)),
        _ => None,
    };

    let pods = listed(names.iter().map(|name| format!("{name} ({})", state(name))));
    drawing.describe(format!("On {id}: {}", if names.is_empty() { "no pods" } else { &pods }));

    let token = |name: &PodName, scale| {
        let token = pod(drawing, *name, id, scale);
        match (state(name), scale) {
            (UNWANTED, Some(_)) => token.with_badge(EXCLAMATION, Color::Red),
            (UNWANTED, None) => Token::row([token, Token::text("unwanted").color(Color::Red)]),
            _ => token,
        }
    };

    // A node that is back still counts as silent until its next heartbeat, so count down to that. Heartbeats are 10 s
    // apart, and the range excludes one that is due now or was sent in the last 100 ms.
    let is_back = moment.log.is_connected(id, API) && moment.world.is_up(API);
    let next_heartbeat = moment.log.countdown(id, TimerId(0)).filter(|(remaining, _)| {
        is_back && (1..9_900).contains(remaining) && silences(moment).iter().any(|(silent, _)| *silent == id)
    });

    let mut actor = Actor::of(id, Silhouette::Server);
    if is_unwanted {
        actor = actor.status(Token::note("runs a deleted pod").color(Color::Red));
    } else if let Some((remaining, _)) = next_heartbeat {
        actor = actor.status(Token::note(format!("heartbeat in {} s", remaining.div_ceil(1_000))));
    }
    let side = if id == MACHINES[0] { drawing.pick(Side::Above, Side::Below) } else { Side::Below };
    let actor = actor.size(drawing.pick((200, 144), (146, 110))).caption(side);

    let rows_max = 3;
    fitted(drawing, &actor, scale, rows_max, &|scale, rows| {
        pod_list(names.iter().map(|name| token(name, scale)).collect(), scale, rows)
    })
}

/// The appearance of a message. A watch event (`News`) carries a snapshot of all objects, so it is labeled with the
/// effect that it has on its receiver: “wants 2” for the controller, “stop” or “start” for a worker, or else “update”.
fn style(moment: &View<'_>, transit: &Transit<'_, Message>, scale: i64) -> MessageStyle {
    let cache = &moment.world.node(transit.to).process.objects;
    let command = |verb: &str| MessageStyle::payload(Token::chip(verb).scaled(scale));
    let pod_command = |name: PodName, node, verb| {
        let color =
            Kubernetes::COLORS.iter().find(|(id, _)| *id == node).map_or(Color::Ink, |(_, color)| *color);
        let token = Token::icon(Icon::HEXAGON).scaled(scale * 155 / 100).color(color);
        MessageStyle::payload(token.key(name.to_string()).message_label(verb))
    };
    let minor = |icon, label: &str| {
        MessageStyle::reply(Token::icon(icon).scaled(85).message_label(label)).in_focus(false)
    };

    match transit.message {
        Message::Alive(_) if transit.from != CONTROLLER => {
            MessageStyle::reply(Token::icon(Icon::HEART).scaled(120).message_label("heartbeat"))
                .keep_payload()
        }
        Message::News(update) if transit.to == CONTROLLER => {
            // Revision 1 is the initial state, which differs from an empty cache although nothing was scaled.
            let is_rescaled = update.wanted != cache.wanted && update.revision > cache.revision.max(1);
            if is_rescaled {
                command(&format!("wants {}", update.wanted))
            } else {
                minor(Icon::DOCUMENT, "update")
            }
        }
        Message::News(update) => {
            let pods: Vec<_> = update.pods.iter().filter(|(_, pod)| pod.machine == transit.to).collect();
            let is_removed = cache.on(transit.to).iter().any(|name| !update.on(transit.to).contains(name));
            let is_terminating = pods.iter().any(|(_, pod)| pod.is_ending);
            if is_terminating || (is_removed && update.revision > cache.revision) {
                return command("stop");
            }

            match pods.into_iter().find(|(_, pod)| !pod.is_running) {
                Some((name, _)) => pod_command(*name, transit.to, "start"),
                None => minor(Icon::DOCUMENT, "update"),
            }
        }
        Message::Write { name, pod: Some(new), .. } if transit.from == CONTROLLER && !new.is_ending => {
            pod_command(*name, new.machine, "create")
        }
        Message::Write { .. } if transit.from == CONTROLLER => command("delete"),
        // Any other write is a worker's report on its pod.
        Message::Write { pod, .. } => minor(Icon::CHECK, if pod.is_some() { "running" } else { "stopped" }),
        Message::Taint { .. } => {
            MessageStyle::payload(Token::badge(Icon::QUESTION).message_label("NotReady"))
        }
        Message::Conflict(_) => MessageStyle::payload(Token::chip("conflict").color(Color::Red)),
        Message::Alive(_) | Message::Heard(_) => MessageStyle::routine(),
    }
}

/// Describes the messages. If a node's latest watch event was lost, it stays in focus until the node's cache catches
/// up. A guided run omits the other losses, except those on the way to the API server, and deliveries with a crashed
/// end.
fn messages(drawing: &mut Drawing, moment: &View<'_>) {
    let is_lacking = |transit: &Transit<'_, Message>| {
        let cached = moment.world.node(transit.to).process.objects.revision;
        transit.fate == Fate::Lost && matches!(transit.message, Message::News(news) if news.revision > cached)
    };

    let latest_event = |id| {
        moment.log.events().rev().find_map(|logged| match *logged.event {
            Event::Notified(message) if logged.node == id => moment.message(message),
            _ => None,
        })
    };
    let lacking =
        || [CONTROLLER, MACHINES[0], MACHINES[1]].into_iter().filter_map(latest_event).filter(is_lacking);
    let lacking_ids: Vec<_> = lacking().map(|transit| transit.id).collect();

    let scale = drawing.pick(100, 88);
    let traced_deliveries = 3;
    drawing.messages(lacking().chain(moment.messages()), traced_deliveries, |transit| {
        let style = style(moment, transit, scale);
        let are_up = moment.world.is_up(transit.from) && moment.world.is_up(transit.to);
        match transit.fate {
            Fate::Lost if lacking_ids.contains(&transit.id) => style.in_focus(true),
            Fate::Lost if transit.to != API => style.in_focus(false),
            Fate::Delivered if !are_up => style.in_focus(false),
            _ => style,
        }
    });
}

/// A headline, if a pod runs twice, the number of running pods is wrong, or no pod receives traffic.
fn headline(drawing: &Drawing, moment: &View<'_>) -> Option<Part> {
    let objects = stored(moment);
    let pods = running(moment.world);
    // A pod that is about to stop doesn't count toward the desired number.
    let live = pods.iter().filter(|(id, name)| objects.on(*id).contains(name)).count();

    let (text, color) = match pod_running_twice(moment.world) {
        Some(name) => (format!("{name} twice"), Color::Red),
        None if pods.len() > objects.wanted => (format!("{} running", pods.len()), Color::Red),
        None if objects.wanted > 0 && objects.endpoints().is_empty() => {
            let is_reachable = |(id, _): &(NodeId, PodName)| !objects.unreachable.contains(id);
            let text = if pods.iter().any(is_reachable) { "no pod is ready" } else { "outage" };
            (text.to_owned(), Color::Red)
        }
        // Pods that are about to stop are still drawn, so “1 of 2 running” would contradict the drawing.
        None if live < objects.wanted && live < pods.len() => {
            (format!("needs {} more", objects.wanted - live), Color::Ink)
        }
        None if live < objects.wanted => (format!("{live} of {} running", objects.wanted), Color::Ink),
        None => return None,
    };

    Some(Part::headline(Token::text(text).color(color).scaled(drawing.pick(125, 110))))
}
