//! Test helpers that operate the player as a reader would. The tests of the built-in demos also use this module, but it
//! is not a stable interface.

use super::walk::{Faults, below, random_intervention};
use crate::player::{Player, REGIONS, command_for};
use crate::sim::Rng;

/// Opens the Lab, in which menus list all actions.
pub fn in_lab(mut player: Player) -> Player {
    player.handle("lab", "");
    player
}

/// Renders every region of the player as HTML, each prefixed with its name.
pub fn seen(player: &Player) -> String {
    REGIONS
        .iter()
        .map(|region| format!("{}: {}\n", region.name, player.region(region.name).as_str()))
        .collect()
}

/// Renders the parts of the player that depend only on the current position in the run, and not on how many later steps
/// have been computed.
pub fn state(player: &Player) -> String {
    let wanted = ["picture", "state", "now", "lamps", "story"];
    // Skip the node groups above the link table, because they show a partition that the reader has not applied yet.
    let network = player.region("network").into_string();
    let links = network.split_once("<table").map_or("", |(_, table)| table);
    wanted.map(|name| player.region(name).into_string()).concat() + links
}

/// The player's status message, such as the reason that a link was rejected.
pub fn notice(player: &Player) -> String {
    let story = player.region("story").into_string();
    let notice = story.split_once("role=\"status\">").and_then(|(_, rest)| rest.split('<').next());
    notice.unwrap_or_default().to_owned()
}

/// Returns the command (the `data-do` attribute) of every control that the player shows.
pub fn commands(player: &Player) -> Vec<String> {
    let html = seen(player);
    html.split(" data-do=\"").skip(1).filter_map(|rest| rest.split('"').next()).map(str::to_owned).collect()
}

/// The first control command that starts with `prefix`.
pub fn action(player: &Player, prefix: &str) -> Option<String> {
    commands(player).into_iter().find(|command| command.starts_with(prefix))
}

/// Returns the expected and the actual text around their first difference, on two lines, or `None` if the texts are
/// equal. An ellipsis marks omitted text.
pub fn difference(expected: &str, found: &str) -> Option<String> {
    let same = expected.bytes().zip(found.bytes()).take_while(|(a, b)| a == b).count();
    let around = |text: &str| {
        let (start, end) =
            (text.floor_char_boundary(same.saturating_sub(60)), text.floor_char_boundary(same + 60));
        let ellipsis = |is_cut: bool| if is_cut { "…" } else { "" };
        [ellipsis(start > 0), &text[start..end], ellipsis(end < text.len())].concat()
    };
    (expected != found).then(|| format!("expected: {:?}\n   found: {:?}", around(expected), around(found)))
}

/// Advances the player by `seconds` of real time.
pub fn wait(player: &mut Player, seconds: u64) {
    for _ in 0..seconds * 10 {
        player.advance(100_000);
    }
}

/// Performs `count` random reader actions, determined by `seed`, and runs the simulation briefly after each.
pub(crate) fn play_at_random(player: &mut Player, seed: u64, count: usize) {
    let mut generator = Rng::new(seed);
    for _ in 0..count {
        let command = match below(&mut generator, 12) {
            0 => "previous".to_owned(),
            1 if generator.chance(50) => "branch:0".to_owned(),
            1 | 2 => "next".to_owned(),
            _ => random_intervention(player.run(), &mut generator, Faults::All)
                .map_or("next".to_owned(), command_for),
        };
        let (command, value) = match command.strip_prefix("rate:").and_then(|_| command.rsplit_once(':')) {
            Some(parts) => parts,
            None => (command.as_str(), ""),
        };
        player.handle(command, value);
        player.handle("play", "");
        player.advance(generator.within(&(0..=400_000)));
        if player.is_playing() {
            player.handle("play", "");
        }
    }
}

/// Whether a link contains only characters that need no escaping in a URL.
pub(super) fn is_url_safe(link: &str) -> bool {
    link.chars().all(|letter| letter.is_ascii_alphanumeric() || ":;=.,-".contains(letter))
}

/// Returns the fields of a share link, without the `demo:<figure ID>:` prefix.
pub(super) fn link_fields(link: &str) -> &str {
    link.splitn(3, ':').nth(2).unwrap_or_default()
}
