//! Checks the showcase that opens the book's home page.

use demos::demos::{find, find_run};
use demos::page::{FigureFacts, Host, LiveDemo};
use demos::player::{Player, open, parse_settings, preview};
use demos::sim::{NodeId, Rng};

const HOME: &str = "seed=7;showcase=true;scenario=hello";

fn home() -> Player {
    Player::new(find_run("raft-election").unwrap(), "f", parse_settings(HOME), None).unwrap()
}

fn text(player: &Player) -> String {
    let story = player.region("story").into_string();
    story.split_once("<p class=\"note\">").unwrap().1.split("</p>").next().unwrap().to_owned()
}

/// Plays until the text contains `wanted`, for at most a minute.
fn play_until(player: &mut Player, wanted: &str) {
    let is_found = (0..300).any(|_| {
        player.advance(200_000);
        text(player).contains(wanted)
    });
    assert!(is_found, "“{wanted}” never appears: {}", text(player));
}

#[test]
fn the_vote_is_slow_enough_to_follow_and_the_wait_for_it_is_short() {
    let mut player = home();
    player.advance(2_000_000);
    player.handle("suggested", "");

    // Ten frames for each second of playback.
    let mut frames = (0..300).map(|_| {
        player.advance(100_000);
        player.region("picture").as_str().contains("asks for votes")
    });
    let wait = frames.position(|is_voting| is_voting).unwrap();
    let vote = frames.position(|is_voting| !is_voting).unwrap();
    assert!((20..45).contains(&wait) && vote >= 25, "{wait} frames of waiting, and {vote} of voting");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_crash_is_answered_promptly_even_if_the_vote_splits() {
    let mut has_split = false;
    for hesitation in 0..13 {
        let mut player = home();
        for crash in 1..=2 {
            player.advance(hesitation * 400_000);
            player.handle("suggested", "");
            for _ in 0..16 {
                player.advance(500_000);
                has_split |= text(&player).contains("Several servers");
            }
            assert!(text(&player).contains("new leader"), "{hesitation}, crash {crash}: {}", text(&player));
        }
    }
    assert!(has_split);
}

#[test]
fn the_cluster_survives_two_crashes_stops_at_the_third_and_recovers() {
    let mut player = home();
    assert!(player.is_playing() && text(&player).contains("What happens if it crashes?"));
    for outcome in ["The vote was automatic.", "Can it survive one more crash?", "with only 2 running"] {
        assert!(player.region("bar").as_str().contains("data-do=\"suggested\">Crash the leader<"));
        player.handle("suggested", "");
        assert!(text(&player).contains(", the leader."), "{}", text(&player));
        play_until(&mut player, outcome);
    }
    player.handle("suggested", "");
    play_until(&mut player, "is the new leader");
    assert!(text(&player).starts_with("You restarted the servers."));
    assert_eq!(player.fragment(), "");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_text_matches_the_cluster_whatever_the_reader_does() {
    let (mut player, mut random) = (home(), Rng::new(1));
    let commands = [
        "suggested",
        "select:1",
        "select:2",
        "select:3",
        "select:4",
        "select:5",
        "isolate:1",
        "lab",
        "reset",
    ];
    for _ in 0..150 {
        player.handle(commands[usize::try_from(random.within(&(0..=8))).unwrap()], "");
        player.advance(random.within(&(0..=6_000_000)));
        let (run, text) = (player.run(), text(&player));
        let running = NodeId::all(5).filter(|id| run.is_up(*id)).count();
        assert_eq!(text.contains("Every server is down"), running == 0, "{text}");
        assert_eq!(text.contains(&format!("only {running} running")), (1..3).contains(&running), "{text}");
        for id in NodeId::all(5)
            .filter(|id| text.contains(&format!("{id} is the")) || text.contains(&format!("{id} as its")))
        {
            assert!(run.is_up(id), "{text}");
        }
        assert!(!run.links().any_broken() && !player.is_lab());
        assert_eq!(player.picture().problems(), Vec::<String>::new(), "{text}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn an_idle_showcase_starts_over_instead_of_ending() {
    let mut player = home();
    player.handle("select:5", "");
    let has_restarted = (0..200).any(|_| {
        player.advance(60_000_000);
        player.run().is_up(NodeId(4))
    });
    assert!(has_restarted && player.is_playing() && text(&player).contains("What happens if it crashes?"));
}

#[test]
fn all_controls_continues_the_run_as_free_play() {
    let mut player = home();
    player.handle("select:5", "");
    player.handle("all-controls", "");
    assert!(player.region("bar").as_str().contains("data-do=\"undo\"") && !player.run().is_up(NodeId(4)));
    let (link, mut other) = (player.fragment(), home());
    assert!(other.restore(&link) && other.fragment() == link, "{link}");
}

#[test]
fn a_link_to_the_guided_run_opens_the_whole_player() {
    let mut player = home();
    assert!(player.restore("demo:f:seed=7;scenario=leader-crash"));
    assert!(!player.is_playing() && player.region("ask").as_str().contains("Predict"));
}

#[test]
fn any_simulation_can_be_a_showcase_and_its_preview_tells_the_guided_run() {
    let [plain, showcase] = ["", "showcase=true"]
        .map(|settings| preview(find("lock").unwrap(), &parse_settings(settings), None, None, None).unwrap());
    assert!(showcase.stage.contains(">Pause<") && !showcase.stage.contains(">Lab<"));
    assert_eq!(showcase.story, plain.story);
}

#[derive(Default)]
struct Page {
    is_frame_due: bool,
    is_scrolled_away: bool,
    reduces_motion: bool,
    time: String,
}

impl Host for Page {
    fn show(&mut self, _: &str, _: &str) {}
    fn set_figure_attribute(&mut self, name: &str, value: &str) {
        if name == "data-time" {
            value.clone_into(&mut self.time);
        }
    }
    fn set_shell_attribute(&mut self, _: &str, _: &str) {}
    fn set_solved(&mut self, _: &str) {}
    fn set_fragment(&mut self, fragment: &str) {
        assert_eq!(fragment, "");
    }
    fn request_frame(&mut self) {
        self.is_frame_due = true;
    }
    fn copy_link(&mut self, _: &str) {}
    fn download(&mut self, _: &str, _: &str) {}
    fn reveal_figure(&mut self) {}
    fn scroll_to_scene(&mut self) {}
    fn is_visible(&self) -> bool {
        !self.is_scrolled_away
    }
    fn prefers_reduced_motion(&self) -> bool {
        self.reduces_motion
    }
}

fn start(page: Page) -> LiveDemo<Page> {
    let facts = format!("raft-election\n{HOME}\nf\n\n\n\n");
    let facts = FigureFacts::parse(&facts);
    let widget = open(find(facts.demo).unwrap(), "f", facts.settings(), None).unwrap();
    let mut live = LiveDemo::new(widget, &facts, page);
    live.start("");
    live
}

/// Delivers up to 30 frames, and returns whether the demo still asks for more.
fn keeps_moving(live: &mut LiveDemo<Page>) -> bool {
    (1..=30).all(|frame| {
        let is_due = std::mem::take(&mut live.host_mut().is_frame_due);
        is_due.then(|| live.frame(frame * 16_000)).is_some()
    })
}

#[test]
fn the_showcase_runs_only_while_it_is_in_view_and_not_paused() {
    let mut live = start(Page::default());
    assert!(keeps_moving(&mut live));
    for is_paused in [false, true] {
        live.host_mut().is_scrolled_away = true;
        assert!(!keeps_moving(&mut live));
        live.host_mut().is_scrolled_away = false;
        live.input("arrangement wide");
        assert_eq!(keeps_moving(&mut live), !is_paused);
        live.input("play");
    }
}

#[test]
fn with_reduced_motion_the_showcase_stands_still_until_the_reader_acts() {
    let mut live = start(Page { reduces_motion: true, ..Page::default() });
    let time = live.host_mut().time.clone();
    assert!(!keeps_moving(&mut live) && live.host_mut().time == time);
    live.input("suggested");
    assert!(keeps_moving(&mut live));
}
