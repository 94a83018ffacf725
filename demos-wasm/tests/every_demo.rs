//! What holds for every demo in the registry, without being told which ones there are.

use demos::editor::DemoEntry;
use demos::figure::{Figure, OptionKind, REGISTRY, Settings, Value};
use demos::run::DemoRun;
use demos::shell::{REGIONS, Shell, sound_settings, still, trace};
use demos::sim::{EventKind, Generator, Intervention, MessageId};

use crate::selected;

fn runs() -> impl Iterator<Item = (&'static dyn Figure, Settings)> {
    selected().filter_map(|entry| entry.run()).flat_map(|figure| {
        figure.scenarios().into_iter().map(move |scenario| {
            let settings = Settings { seed: 7, scenario: Some(scenario.id.to_owned()), options: Vec::new() };
            (figure, settings)
        })
    })
}

/// So many runs of each demo: its guided runs in turn, each with a seed of its own.
fn many(count: u64) -> impl Iterator<Item = (&'static dyn Figure, Settings, u64)> {
    selected().filter_map(|entry| entry.run()).flat_map(move |figure| {
        let scenarios = figure.scenarios();
        (0..count).zip(scenarios.into_iter().cycle()).map(move |(seed, scenario)| {
            let scenario = Some(scenario.id.to_owned());
            (figure, Settings { seed: 7, scenario, options: Vec::new() }, seed)
        })
    })
}

/// With all of it open.
fn in_lab(mut shell: Shell) -> Shell {
    shell.handle("lab", "");
    shell.handle("more", "");
    shell
}

fn seen(shell: &Shell) -> String {
    REGIONS
        .iter()
        .map(|region| format!("{}: {}\n", region.name, shell.region(region.name).as_str()))
        .collect()
}

#[test]
fn ids_and_options_and_scenarios_are_named_once() {
    let ids: Vec<&str> = REGISTRY.iter().map(|figure| figure.info().id).collect();
    let unique =
        |names: &[&str]| names.iter().enumerate().all(|(place, name)| !names[..place].contains(name));
    assert!(unique(&ids), "{ids:?}");
    for figure in REGISTRY {
        let options: Vec<&str> = figure.options().iter().map(|option| option.name).collect();
        let scenarios: Vec<&str> = figure.scenarios().iter().map(|scenario| scenario.id).collect();
        assert!(unique(&options) && unique(&scenarios), "{}: {options:?} {scenarios:?}", figure.info().id);
        assert!(options.iter().all(|name| {
            !["id", "seed", "scenario", "predict", "caption", "v", "at", "t", "do", "beat", "beside"]
                .contains(name)
        }));
    }
}

#[test]
fn invariant_names_are_distinct_and_fit_the_violation_message() {
    for figure in selected().filter_map(|entry| entry.run()) {
        let verdicts = figure.open(&Settings::default()).unwrap().verdicts();
        for (index, verdict) in verdicts.iter().enumerate() {
            let name = verdict.name;
            assert!(name.starts_with(char::is_uppercase) && !name.ends_with('.'), "{name}");
            assert!(verdicts[..index].iter().all(|earlier| earlier.name != name), "{name}");
        }
    }
}

#[test]
fn every_default_is_within_its_own_range() {
    for option in REGISTRY.iter().flat_map(|figure| figure.options()) {
        if let OptionKind::Integer { min, max, default } = option.kind {
            assert!((min..=max).contains(&default), "{}", option.name);
        }
    }
}

#[test]
fn the_same_seed_gives_the_same_trace_and_another_seed_another() {
    for (figure, settings) in runs() {
        let first = trace(figure, &settings, 500).unwrap();
        assert_eq!(first, trace(figure, &settings, 500).unwrap());
        let other = Settings { seed: 8, ..settings.clone() };
        assert_ne!(first, trace(figure, &other, 500).unwrap(), "{:?}", settings.scenario);
        // Some come to rest; the others go on for ever.
        let is_at_rest = figure.open(&settings).is_ok_and(|mut run| {
            run.seek(500);
            run.next_at().is_none()
        });
        let events = first.lines().count();
        assert!(events == 500 || is_at_rest && events > 10, "{:?} ends early", settings.scenario);
    }
}

#[test]
fn a_still_says_something_to_those_who_see_it_and_to_those_who_do_not() {
    for (figure, settings) in runs() {
        let still = still(DemoEntry::Run(figure), &settings, None, None, None).unwrap();
        assert!(still.stage.contains("<svg"), "{:?}", settings.scenario);
        let nodes = figure.open(&settings).unwrap().roster().len();
        assert_eq!(still.stage.matches("class=\"node").count(), nodes, "{:?}", settings.scenario);
        assert!(still.story.matches("<li>").count() >= 3, "{:?}: {}", settings.scenario, still.story);
        assert!(still.summary.len() > 20);
        assert!(!still.stage.contains("style="), "the policy forbids inline style");
        assert!(!still.stage.contains("tabindex=\"0\""), "a still has nothing to press");
        let buttons = still.stage.matches("<button").count();
        assert!(
            buttons > 0
                && still
                    .stage
                    .matches("<button")
                    .zip(still.stage.split("<button").skip(1))
                    .all(|(_, rest)| { rest.split('>').next().is_some_and(|tag| tag.contains(" disabled")) })
        );
    }
}

#[test]
fn going_back_and_forth_shows_what_was_shown() {
    for (figure, settings) in runs() {
        let mut shell = in_lab(Shell::new(figure, "figure", settings.clone(), None).unwrap());
        let mut views = Vec::new();
        shell.handle("start", "");
        // Up to where it comes to rest, if it does.
        while views.len() < 300 && views.len() == shell.position() {
            views.push(state(&shell));
            shell.handle("next", "");
        }
        let last = views.len() - 1;
        let mut generator = Generator::new(1);
        for _ in 0..60 {
            let to = usize::try_from(generator.within(&(0..=last as u64))).unwrap();
            shell.handle(&format!("goto:{to}"), "");
            assert_same(&state(&shell), &views[to], &format!("{:?} at {to}", settings.scenario));
        }
        let middle = last / 2;
        shell.handle(&format!("goto:{middle}"), "");
        shell.handle("previous", "");
        assert_same(&state(&shell), &views[middle - 1], "back from the middle");
    }
}

/// Everything that depends on the position only, not on how much of the future is known.
fn state(shell: &Shell) -> String {
    let wanted = ["picture", "state", "now", "lamps", "story"];
    // Before the table stand the groups that the reader is about to separate.
    let network = shell.region("network").into_string();
    let links = network.split_once("<table").map_or("", |(_, table)| table);
    wanted.map(|name| shell.region(name).into_string()).concat() + links
}

/// Compares what is shown, and says no more than where it differs.
#[track_caller]
fn assert_same(left: &str, right: &str, what: &str) {
    let same = left.bytes().zip(right.bytes()).take_while(|(a, b)| a == b).count();
    let around =
        |text: &str| text.get(same.saturating_sub(60)..(same + 60).min(text.len())).unwrap_or("").to_owned();
    assert!(left == right, "{what}: at {same}:\n{}\n{}", around(left), around(right));
}

/// The first command that some button gives and that begins so.
fn action(shell: &Shell, start: &str) -> Option<String> {
    let html = REGIONS.iter().map(|region| shell.region(region.name).into_string()).collect::<String>();
    let place = html.find(&format!("data-do=\"{start}"))? + "data-do=\"".len();
    Some(html[place..].split('"').next()?.to_owned())
}

/// What one of the buttons of a node asks of it; nothing where it has none.
fn an_ask(shell: &mut Shell, node: u64, generator: &mut Generator) -> String {
    shell.handle("deselect", "");
    shell.handle(&format!("select:{node}"), "");
    let tools = shell.region("tools").into_string();
    let asks: Vec<&str> = tools.split("data-do=\"").filter(|button| button.starts_with("write:")).collect();
    let place = generator.within(&(0..=(asks.len() as u64).saturating_sub(1)));
    asks.get(usize::try_from(place).expect("a small number"))
        .and_then(|button| button.split('"').next())
        .unwrap_or_default()
        .to_owned()
}

/// Does `count` things that a reader could do, drawn from `seed`.
fn play_at_random(shell: &mut Shell, seed: u64, count: usize) {
    let mut generator = Generator::new(seed);
    for _ in 0..count {
        let a = generator.within(&(1..=5));
        let b = generator.within(&(1..=5));
        let message = shell.newest_message().map_or(0, |id| id.saturating_sub(u32::try_from(a).unwrap_or(0)));
        let command = match generator.within(&(0..=30)) {
            0 => format!("toggle:{a}"),
            1 => format!("write:{a}"),
            2 => format!("cut:{a}:{b}"),
            3 => format!("cut-both:{a}:{b}"),
            4 => format!("isolate:{a}"),
            5 => "heal".to_owned(),
            6 => format!("hurry:{a}"),
            7 => "previous".to_owned(),
            8 => format!("mend:{a}:{b}"),
            9 => format!("pause:{a}"),
            10 => format!("resume:{a}"),
            11 => format!("drop:{message}"),
            12 => format!("deliver:{message}"),
            13 => format!("duplicate:{message}"),
            14 => format!("power:{a}"),
            15 => format!("trouble:{a}:{b}:{}", b % 4),
            16 => {
                shell.handle(&format!("rate:{a}"), &(b * 50).to_string());
                continue;
            }
            17 => {
                shell.handle(&format!("split:{}", b % 4), "");
                let groups = action(shell, "partition:");
                groups.unwrap_or_default()
            }
            18 => "branch:0".to_owned(),
            19 => format!("flush:{a}"),
            20 => format!("hold:{message}"),
            21 => if a < 4 { "release" } else { "hold" }.to_owned(),
            22 => format!("swap:{message}:{}", message.saturating_sub(1)),
            23 if b == 1 => an_ask(shell, a, &mut generator),
            24 | 25 if b == 1 => an_ask(shell, 64 + a, &mut generator),
            _ => "next".to_owned(),
        };
        shell.handle(&command, "");
        shell.handle("play", "");
        shell.advance(generator.within(&(0..=400_000)));
        if shell.is_playing() {
            shell.handle("play", "");
        }
    }
}

#[test]
fn a_shared_link_brings_back_the_same_run_at_the_same_place() {
    for (figure, settings, seed) in many(40) {
        let mut shell = in_lab(Shell::new(figure, "raft-1", settings.clone(), None).unwrap());
        play_at_random(&mut shell, seed, 60);
        shell.handle("deselect", "");
        let link = shell.fragment();
        assert!(link.chars().all(|c| c.is_ascii_alphanumeric() || ":;=.,-".contains(c)), "{link}");
        let mut other = in_lab(Shell::new(figure, "raft-1", Settings::default(), None).unwrap());
        assert!(other.restore(&link), "{link}");
        assert_eq!(other.fragment(), link);
        assert_eq!((other.position(), other.cursor()), (shell.position(), shell.cursor()));
        assert_same(&state(&other), &state(&shell), &link);
    }
}

#[test]
fn a_link_for_another_figure_or_a_broken_one_changes_nothing() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "here", settings, None).unwrap());
    let before = seen(&shell);
    for link in [
        "",
        "demo:",
        "demo:there:seed=1;v=1;at=9",
        "demo:here",
        "demo:here:scenario=none",
        "demo:here:nodes=99",
        "section",
    ] {
        assert!(!shell.restore(link), "{link}");
        // What was wrong with it is said until something else is done.
        shell.handle("deselect", "");
        assert_eq!(seen(&shell), before, "{link}");
    }
    let readable = format!("demo:here:seed=1;v={};at=banana;do=1.2.q9,x,90.1.c99", figure.version());
    assert!(shell.restore(&readable) && notice(&shell).contains("damaged"), "the readable part plays");
}

#[test]
fn a_run_that_a_page_would_stand_still_over_has_no_link_and_is_not_taken_from_one() {
    let deeds = |step: usize, count: usize| format!("do={step}.9.h{}", ",h".repeat(count - 1));
    for figure in selected().filter_map(|entry| entry.run()) {
        let mut shell = in_lab(Shell::new(figure, "f", Settings::default(), None).unwrap());
        let here = shell.fragment();
        for state in [
            "at=100000".to_owned(),
            deeds(3, 3_000),
            format!("{},3.9.h", deeds(99_999, 1)),
            deeds(usize::MAX, 2),
        ] {
            assert!(!shell.restore(&format!("demo:f:seed=1;v={};{state}", figure.version())), "{state}");
            assert!(
                notice(&shell).contains("further into a run than a page can follow"),
                "{}",
                notice(&shell)
            );
            assert_eq!(shell.fragment(), here);
        }
        shell.handle("deselect", "");
        let most = format!("demo:f:seed=1;v={};{}", figure.version(), deeds(3, 900));
        assert!(shell.restore(&most) && notice(&shell).is_empty());
        assert_eq!(shell.fragment().matches(",h").count(), 899, "{}", figure.info().id);
        shell.handle("end", "");
        for _ in 0..200 {
            shell.handle("heal", "");
        }
        assert_eq!(shell.fragment(), "");
        shell.handle("share", "");
        assert_eq!(notice(&shell), "This is too large for a link.");
        assert!(!shell.export().contains("#demo") && !shell.region("share").as_str().contains("#demo"));
    }
}

/// What the demo says of itself, beside what has happened.
fn notice(shell: &Shell) -> String {
    let now = shell.region("story").into_string();
    let said = now.split_once("role=\"status\">").and_then(|(_, rest)| rest.split('<').next());
    said.unwrap_or_default().to_owned()
}

#[test]
fn the_frame_for_another_page_may_use_the_clipboard() {
    for (figure, settings) in runs() {
        let shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
        let share = shell.region("share").into_string();
        assert!(share.contains(" allow=&quot;clipboard-write&quot;&gt;&lt;/iframe&gt;"), "{share}");
    }
}

#[test]
fn a_link_that_names_only_settings_needs_no_version() {
    for (figure, settings) in runs() {
        let opened = Shell::new(figure, "f", settings.clone(), None).unwrap();
        let mut shell = Shell::new(figure, "f", Settings::default(), None).unwrap();
        assert!(shell.restore(&format!("demo:f:seed=7;scenario={}", settings.scenario.unwrap())));
        assert_eq!(notice(&shell), "");
        assert_eq!(shell.position(), opened.position());
    }
}

#[test]
fn a_link_that_cannot_be_used_says_why() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "here", settings, None).unwrap());
    for (state, why) in [
        ("seed=7;nodes=999", "nodes = 999 is out of range; use an integer from 3 to 7"),
        ("scenario=none", "has no scenario none"),
        ("mechanism=dotted", "there is no option mechanism"),
    ] {
        assert!(!shell.restore(&format!("demo:here:{state}")));
        assert!(notice(&shell).contains(why), "{state}: {}", notice(&shell));
        shell.handle("deselect", "");
        assert_eq!(notice(&shell), "");
        shell.handle("import", &format!("https://example.org/#demo:there:{state}"));
        assert!(notice(&shell).contains(why), "{state}: {}", notice(&shell));
        shell.handle("deselect", "");
        assert!(!shell.restore(&format!("demo:there:{state}")));
        assert_eq!(notice(&shell), "", "a link to another demo of the page is none of this one's business");
    }
}

/// All that buttons and marks offer.
fn commands(shell: &Shell) -> Vec<String> {
    let html = REGIONS.iter().map(|region| shell.region(region.name).into_string()).collect::<String>();
    html.split(" data-do=\"").skip(1).filter_map(|rest| rest.split('"').next()).map(str::to_owned).collect()
}

/// The other runs that a setting leads to: every option at its ends, and every scenario.
fn other_runs(figure: &dyn Figure) -> Vec<(String, String)> {
    let mut others: Vec<(String, String)> = Vec::new();
    for option in figure.options() {
        let values = match option.kind {
            OptionKind::Integer { min, max, .. } => vec![min.to_string(), max.to_string()],
            OptionKind::Flag { .. } => vec!["true".to_owned(), "false".to_owned()],
            OptionKind::Choice { values } => values.iter().map(|value| (*value).to_owned()).collect(),
        };
        others.extend(values.into_iter().map(|value| (format!("option:{}", option.name), value)));
    }
    others.extend(figure.scenarios().iter().map(|scenario| ("scenario".to_owned(), scenario.id.to_owned())));
    others
}

#[test]
fn what_is_selected_in_a_run_and_gone_in_the_next_is_let_go() {
    for figure in selected().filter_map(|entry| entry.run()) {
        let mut others = other_runs(figure);
        // In the largest cluster first.
        others.sort_by_key(|(command, _)| command != "option:nodes" && command != "option:replicas");
        let mut shell = in_lab(Shell::new(figure, "f", Settings::default(), None).unwrap());
        for (command, value) in &others {
            let all = commands(&shell);
            let mut picked =
                ["select:7", "select:66", "link:6:7", "message:99999"].map(str::to_owned).to_vec();
            for verb in ["select:", "link:", "message:"] {
                let mut offered: Vec<&String> =
                    all.iter().filter(|offered| offered.starts_with(verb)).collect();
                offered.sort();
                offered.dedup();
                // The last of each are the first to go.
                picked.extend(offered.into_iter().rev().take(3).cloned());
            }
            let here = shell.fragment();
            for pick in picked {
                shell.handle("deselect", "");
                shell.handle(&pick, "");
                seen(&shell);
                shell.handle(command, value);
                seen(&shell);
                assert!(shell.restore(&here), "{here}");
                seen(&shell);
                shell.handle(&pick, "");
                shell.handle("import", &format!("#{here}"));
                seen(&shell);
            }
            shell.handle(command, value);
        }
    }
}

#[test]
fn a_message_of_a_run_is_not_looked_for_in_another() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    for _ in 0..20 {
        shell.handle("next", "");
    }
    let message = action(&shell, "message:").unwrap();
    shell.handle(&message, "");
    for _ in 0..40 {
        shell.handle("next", "");
    }
    assert!(shell.region("tools").as_str().contains("no longer in flight"));
    shell.handle("reset", "");
    let offered = shell.region("tools").into_string();
    assert!(offered.contains("Select a node"), "{offered}");
}

#[test]
fn a_choice_is_for_the_question_that_it_answers() {
    let figure = runs().next().unwrap().0;
    let mut shell = Shell::new(figure, "f", Settings::default(), None).unwrap();
    let said = |shell: &Shell| shell.region("ask").as_str().contains("Your prediction: S4.");
    shell.handle("select:4", "");
    assert!(said(&shell) && shell.region("picture").as_str().contains("your pick"));
    shell.handle("new-seed", "");
    assert!(said(&shell), "the question is the same");
    let other = figure.scenarios()[1].id;
    shell.handle("scenario", other);
    assert!(!said(&shell));
    shell.handle("choose:1", "");
    shell.handle("import", "#demo:f:seed=7");
    assert!(!shell.region("ask").as_str().contains("You said"));
}

#[test]
fn a_branch_does_not_speak_of_an_event_of_another() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    for _ in 0..60 {
        shell.handle("next", "");
    }
    shell.handle("goto:40", "");
    shell.handle("crash:1", "");
    for _ in 0..10 {
        shell.handle("next", "");
    }
    shell.handle("event:45", "");
    assert!(shell.region("now").as_str().contains("Event 46 at"));
    shell.handle("branch:0", "");
    assert!(!shell.region("now").as_str().contains("Event 46 at"));
}

#[test]
fn a_seed_that_is_none_is_refused_in_words_and_the_greatest_is_followed_by_the_least() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    let before = shell.fragment();
    for seed in ["-5", "1e3", "1.5", "", "12345678901234567890123"] {
        shell.handle("seed", seed);
        assert!(notice(&shell).contains("The seed must be an integer"), "{seed}");
        assert_eq!(shell.fragment(), before);
    }
    shell.handle("seed", &u64::MAX.to_string());
    assert_eq!(notice(&shell), "");
    shell.handle("new-seed", "");
    assert!(shell.fragment().starts_with("demo:f:seed=0;"), "{}", shell.fragment());
}

#[test]
fn what_a_reader_has_done_can_be_come_back_to_from_any_other_run() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    shell.handle("new-seed", "");
    assert!(action(&shell, "return:").is_none(), "nothing was done in it");
    play_at_random(&mut shell, 4, 30);
    shell.handle("goto:20", "");
    shell.handle("crash:1", "");
    let (mine, branches) = (shell.fragment(), shell.region("branches").into_string());
    assert!(branches.contains("data-do=\"branch:0\"") && !branches.contains("return:"), "{branches}");
    let others = ["reset", "new-seed"].map(|verb| (verb, "")).into_iter();
    let link = format!("#demo:f:seed=9;v={};at=12", figure.version());
    for (verb, value) in others.chain([("option:nodes", "3"), ("import", &*link)]) {
        shell.handle(verb, value);
        assert_ne!(shell.fragment(), mine, "{verb}");
        let back = action(&shell, "return:").unwrap();
        shell.handle(&back, "");
        assert_eq!(shell.fragment(), mine, "{verb}");
        assert_same(shell.region("branches").as_str(), &branches, verb);
    }
    shell.handle("find:one-vote", "");
    while shell.is_busy() {
        shell.advance(16_000);
    }
    assert!(shell.region("story").as_str().contains("Invariant violated"));
    shell.handle("return:0", "");
    assert_eq!(shell.fragment(), mine, "a counterexample takes nothing away");
    let found = action(&shell, "return:").unwrap();
    shell.handle(&found, "");
    assert!(shell.region("story").as_str().contains("Invariant violated"), "and is kept, too");
    shell.handle("return:99", "");
}

#[test]
fn a_place_in_the_run_of_the_author_is_still_in_the_run_of_the_author() {
    for (figure, settings) in runs() {
        let state = format!("seed=7;scenario={}", settings.scenario.as_deref().unwrap());
        let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
        for _ in 0..30 {
            shell.handle("next", "");
        }
        assert!(shell.restore(&shell.fragment().replace("demo:", "run:")));
        let end = |shell: &mut Shell| {
            shell.handle("goto:2000", "");
            shell.region("story").into_string()
        };
        assert!(!end(&mut shell).contains("class=\"answer\""), "{state}");
        let (mut again, here) = (shell.fragment(), shell.position());
        assert!(shell.restore(&again));
        assert_eq!(shell.position(), here);
        assert!(!end(&mut shell).contains("class=\"answer\""), "{state}: its own words again after a reload");
        again = again.replace("seed=7", "seed=8");
        assert!(shell.restore(&again));
        assert!(end(&mut shell).contains("class=\"answer\""), "{state}: another run is the scenario's");
    }
}

#[test]
fn what_can_be_done_to_a_node_keeps_its_place_however_the_node_stands() {
    for figure in selected().filter_map(|entry| entry.run()) {
        let mut shell = in_lab(Shell::new(figure, "f", Settings::default(), None).unwrap());
        shell.handle("select:1", "");
        let places = |shell: &Shell| {
            let tools = shell.region("tools").into_string();
            let html = tools.split_once("class=\"actions\"").unwrap().1;
            let buttons = html.split("<button").skip(1).map(|tag| tag.split('>').next().unwrap().to_owned());
            let verbs = buttons.skip_while(|tag| tag.contains("\"write:")).take(6);
            verbs
                .map(|tag| (tag.split('"').nth(3).unwrap().to_owned(), !tag.contains(" disabled")))
                .collect::<Vec<_>>()
        };
        let id = figure.info().id;
        let expected = |verbs: [&str; 6]| {
            verbs.map(|verb| (format!("{}:1", verb.trim_start_matches('-')), !verb.starts_with('-'))).to_vec()
        };
        assert_eq!(
            places(&shell),
            expected(["crash", "power", "pause", "hurry", "isolate", "-wipe"]),
            "{id}"
        );
        shell.handle("pause:1", "");
        assert_eq!(
            places(&shell),
            expected(["crash", "power", "resume", "-hurry", "isolate", "-wipe"]),
            "{id}"
        );
        shell.handle("resume:1", "");
        shell.handle("crash:1", "");
        assert_eq!(
            places(&shell),
            expected(["restart", "-power", "-pause", "-hurry", "isolate", "wipe"]),
            "{id}"
        );
    }
}

#[test]
fn for_each_rule_a_counterexample_is_found_from_the_page_as_it_opens() {
    let figures = selected().filter_map(|entry| entry.run());
    for (figure, rule) in figures.flat_map(|figure| {
        let rules = figure.options().iter().filter(|option| option.is_rule());
        rules.map(move |rule| (figure, rule.name))
    }) {
        let what = format!("{} without {rule}", figure.info().id);
        let mut shell = in_lab(Shell::new(figure, "f", Settings::default(), None).unwrap());
        assert!(commands(&shell).contains(&format!("find:{rule}")), "{what}");
        shell.handle(&format!("find:{rule}"), "");
        while shell.is_busy() {
            shell.advance(16_000);
        }
        let told = shell.region("ask").into_string();
        assert!(told.contains("Without the rule"), "{what}: {told}");
        assert!(shell.region("story").as_str().contains("Invariant violated"), "{what}");
    }
}

#[test]
fn readers_under_every_fault_break_no_invariant() {
    for (figure, settings, seed) in many(100) {
        let settings = Settings { seed, ..sound_settings(figure, &settings) };
        let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
        play_at_random(&mut shell, seed, 200);
        let lamps = shell.region("lamps").into_string();
        assert!(!lamps.contains("broken"), "{}", shell.fragment());
    }
}

#[test]
fn acting_in_the_past_forgets_the_future_and_nothing_else() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    for _ in 0..60 {
        shell.handle("next", "");
    }
    shell.handle("goto:40", "");
    let before = state(&shell);
    shell.handle("crash:1", "");
    assert_eq!(shell.position(), 41);
    assert!(shell.fragment().contains("do=40."));
    shell.handle("goto:40", "");
    assert_same(&state(&shell), &before, "the past");
    shell.handle("end", "");
    assert_eq!(shell.position(), 41, "what came after the past is gone");
}

#[test]
fn time_passes_only_while_playing_and_pauses_where_something_is_explained() {
    for (figure, settings) in runs() {
        let mut shell = in_lab(Shell::new(figure, "f", settings.clone(), None).unwrap());
        let cursor = shell.cursor();
        shell.advance(1_000_000);
        assert_eq!(shell.cursor(), cursor);
        shell.handle("play", "");
        let mut frames = 0;
        while shell.is_playing() && frames < 100_000 {
            shell.advance(16_000);
            frames += 1;
        }
        let card = shell.region("story").into_string();
        assert!(card.contains("class=\"note\""), "{:?}: {card}", settings.scenario);
    }
}

#[test]
fn keys_do_what_the_list_of_keys_says() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    let position = shell.position();
    assert!(shell.key("ArrowRight").is_some());
    assert_eq!(shell.position(), position + 1);
    shell.key("ArrowLeft");
    assert_eq!(shell.position(), position);
    shell.key(" ");
    assert!(shell.is_playing());
    shell.key(" ");
    assert!(!shell.is_playing());
    assert!(shell.key("c").is_none(), "nothing is selected");
    shell.key("3");
    shell.key("c");
    assert!(shell.fragment().ends_with(".o,c3"), "{}", shell.fragment());
    assert!(shell.key("9").is_none(), "there is no ninth server");
    assert!(shell.key("q").is_none(), "the page may have it");
    shell.key("Home");
    assert_eq!(shell.position(), 0);
}

#[test]
fn bad_settings_are_refused_with_a_hint() {
    let figure = REGISTRY[0];
    let refused = |name: &str, value: Value| {
        let settings = Settings { options: vec![(name.to_owned(), value)], ..Settings::default() };
        figure.validate(&settings).unwrap_err()
    };
    assert_eq!(refused("node", Value::Integer(5)).key, "node");
    assert!(refused("nodes", Value::Integer(99)).hint.unwrap().contains("3 to 7"));
    assert!(refused("nodes", Value::Text("five".to_owned())).to_string().contains("must be an integer"));
    let scenario = Settings { scenario: Some("electoin".to_owned()), ..Settings::default() };
    assert!(figure.validate(&scenario).unwrap_err().hint.unwrap().contains("`election`"));
}

#[test]
fn an_option_out_of_range_says_so_and_leaves_the_run_alone() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    let before = shell.fragment();
    shell.handle("option:nodes", "12");
    assert_eq!(shell.fragment(), before);
    assert!(seen(&shell).contains("out of range"));
    shell.handle("option:nodes", "7");
    assert!(shell.fragment().contains("nodes=7"));
}

#[test]
fn a_line_of_events_that_was_left_can_be_gone_back_to() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    for _ in 0..60 {
        shell.handle("next", "");
    }
    let (before, position) = (state(&shell), shell.position());
    shell.handle("goto:40", "");
    shell.handle("crash:1", "");
    shell.handle("next", "");
    let other = (state(&shell), shell.fragment());
    shell.handle("branch:0", "");
    assert_eq!(shell.position(), position);
    assert_same(&state(&shell), &before, "the line that was left");
    shell.handle("branch:0", "");
    assert_eq!(shell.fragment(), other.1);
    assert_same(&state(&shell), &other.0, "and forth again");
}

#[test]
fn a_trace_that_was_exported_reads_in_again_on_any_page() {
    for (figure, settings) in runs() {
        let mut shell = in_lab(Shell::new(figure, "here", settings.clone(), None).unwrap());
        play_at_random(&mut shell, 3, 30);
        let mut other = in_lab(Shell::new(figure, "there", Settings::default(), None).unwrap());
        other.handle("import", &shell.export());
        let run = |shell: &Shell| shell.fragment().splitn(3, ':').nth(2).unwrap().to_owned();
        assert_eq!(run(&other), run(&shell));
        let before = seen(&other);
        other.handle("import", "no trace at all");
        assert!(seen(&other).contains("no link or trace"), "a refusal says why");
        other.handle("deselect", "");
        assert_same(&seen(&other), &before, "a refusal changes nothing");
    }
}

#[test]
fn a_link_brings_back_both_of_two_runs_whatever_was_done() {
    for figure in selected().filter_map(|entry| entry.run()) {
        let scenarios = figure.scenarios();
        for (option, scenario) in figure.options().iter().zip(scenarios.iter().cycle()) {
            let settings = Settings { seed: 7, scenario: Some(scenario.id.to_owned()), options: Vec::new() };
            let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
            shell.handle("beside", option.name);
            if !notice(&shell).is_empty() {
                assert!(notice(&shell).contains("can't be played with"), "{}", notice(&shell));
                continue;
            }
            play_at_random(&mut shell, 5, 60);
            shell.handle("deselect", "");
            let there = shell.region("compare").into_string();
            assert!(there.contains("<svg") && there.contains(option.name), "{}", option.name);
            // Beginning from the end must show what following all the way has shown.
            let mut late = in_lab(Shell::new(figure, "f", Settings::default(), None).unwrap());
            assert!(late.restore(&shell.fragment()), "{}", shell.fragment());
            assert_eq!(late.fragment(), shell.fragment());
            assert_same(late.region("compare").as_str(), &there, &shell.fragment());
            shell.handle("beside", "");
            assert_eq!(shell.region("compare").as_str(), "");
        }
    }
}

#[test]
fn nodes_go_from_group_to_group_by_drag_or_by_press_and_presets_fill_them() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    let network = |shell: &Shell| shell.region("network").into_string();
    assert!(network(&shell).contains("S1, group A; move to the next group"));
    shell.handle("group:0", "");
    assert!(network(&shell).contains("S1, group B; move to the next group"));
    shell.handle("group:0", "3");
    assert!(network(&shell).contains("S1, group D; move to the next group"));
    shell.handle("group:0", "");
    assert!(network(&shell).contains("S1, group A; move to the next group"), "round and round");
    shell.handle("split:0", "");
    let groups = network(&shell);
    assert!(groups.contains("S3, group A") && groups.contains("S4, group B"), "three against two");
    let separate = action(&shell, "partition:").unwrap();
    shell.handle(&separate, "");
    assert!(network(&shell).contains("S1 to S4: cut"));
    assert!(network(&shell).contains("S1 to S2: up"));
    assert!(shell.fragment().contains(".o,p"), "{}", shell.fragment());
}

#[test]
fn a_search_without_a_rule_finds_a_run_that_breaks_something_and_plays_it() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    shell.handle("find:one-vote", "");
    let mut frames = 0;
    while shell.is_busy() {
        shell.advance(16_000);
        frames += 1;
        assert!(frames < 5_000, "no end of it");
    }
    assert!(shell.region("story").as_str().contains("Invariant violated"));
    assert!(shell.region("ask").as_str().contains("Without the rule “one-vote”"));
    assert!(shell.fragment().contains("one-vote=false"), "{}", shell.fragment());
    let mut other = in_lab(Shell::new(figure, "f", Settings::default(), None).unwrap());
    assert!(other.restore(&shell.fragment()), "what was found can be shared");
    assert!(other.region("story").as_str().contains("Invariant violated"));

    shell.handle("find:commit-rule", "");
    shell.advance(16_000);
    shell.handle("stop", "");
    assert!(!shell.is_busy(), "it can be stopped");
}

#[test]
fn a_frozen_node_hears_its_overdue_timers_before_the_messages_that_have_waited() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "f", settings, None).unwrap());
    // S1 freezes while it leads or follows; long after its timers are due, and messages have come, it goes on.
    for _ in 0..40 {
        shell.handle("next", "");
    }
    shell.handle("pause:1", "");
    for _ in 0..120 {
        shell.handle("next", "");
    }
    shell.handle("resume:1", "");
    shell.handle("next", "");
    let said = shell.region("now").into_string();
    assert!(
        said.contains("S1 reaches its election timeout") || said.contains("S1 sends heartbeats"),
        "{said}"
    );
}

/// Two messages under way to the same node, the next to arrive first.
fn two_under_way(run: &DemoRun) -> Option<(MessageId, MessageId)> {
    let mut rows = run.roster().ids().map(|id| run.scheduler().arrivals(id));
    rows.find_map(|row| Some((*row.first()?, *row.get(1)?)))
}

#[test]
fn messages_change_places_and_wait_for_a_hand_while_they_are_held() {
    let (figure, settings) = runs().next().unwrap();
    let mut run = figure.open(&settings).unwrap();
    while two_under_way(&run).is_none() {
        assert!(run.forward());
    }
    let (first, second) = two_under_way(&run).unwrap();
    let at = |run: &DemoRun, message| run.scheduler().journey(message).map(|(_, at)| at);
    let times = (at(&run, first), at(&run, second));
    assert!(run.intervene(run.now(), Intervention::Swap(first, second)));
    assert_eq!(two_under_way(&run), Some((second, first)), "they have changed places");
    assert_eq!((at(&run, second), at(&run, first)), times);
    assert_eq!(run.flights()[first.index()].ends_at, times.1.unwrap(), "and the diagram knows");

    assert!(run.intervene(run.now(), Intervention::Hold(Some(second))));
    let position = run.position();
    for _ in 0..100 {
        run.forward();
    }
    assert!(run.cluster().flight(second).is_some() && run.cluster().flight(first).is_none());
    assert!(run.intervene(run.now(), Intervention::Release(Some(second))));
    run.forward();
    assert!(run.cluster().flight(second).is_none(), "what is let go late comes first");
    run.seek(position);
    assert!(run.scheduler().is_held(second), "and going back holds it again");

    assert!(run.intervene(run.now(), Intervention::Hold(None)));
    assert!(!run.intervene(run.now(), Intervention::Hold(None)), "all of them are held already");
    let from = run.position();
    for _ in 0..100 {
        run.forward();
    }
    let arrivals = run.records()[from..].iter();
    assert_eq!(arrivals.filter(|record| matches!(record.happening, EventKind::Arrival(_))).count(), 0);
    let (message, ..) = run.cluster().flights()[0];
    assert!(run.intervene(run.now(), Intervention::Deliver(message)), "but by hand they arrive");
    assert!(run.intervene(run.now(), Intervention::Release(None)));
    for _ in 0..20 {
        run.forward();
    }
    assert!(
        run.records().iter().rev().take(20).any(|record| matches!(record.happening, EventKind::Arrival(_)))
    );
}

/// What a link or a node is drawn with.
fn picture(shell: &Shell) -> String {
    shell.region("picture").into_string()
}

/// The center of a node in the scene.
fn center(shell: &Shell, node: &str) -> (i64, i64) {
    let picture = picture(shell);
    let halo = picture
        .split_once(&format!("data-key=\"{node}\""))
        .unwrap()
        .1
        .split_once("class=\"halo\"")
        .unwrap()
        .1;
    let [x, y, width, height] = ["x", "y", "width", "height"].map(|name| {
        halo.split_once(&format!(" {name}=\"")).unwrap().1.split('"').next().unwrap().parse::<i64>().unwrap()
    });
    (x + width / 2, y + height / 2)
}

#[test]
fn a_line_drawn_across_the_picture_cuts_what_it_crosses() {
    let (figure, settings) = runs().next().unwrap();
    let mut shell = in_lab(Shell::new(figure, "figure", settings, None).unwrap());
    let cuts = |shell: &Shell| shell.region("network").as_str().matches("switch off").count();
    assert_eq!(cuts(&shell), 0);
    // S3 and S4 are at the bottom of a ring of five.
    let ((right, bottom), (left, _), (_, above)) =
        (center(&shell, "S3"), center(&shell, "S4"), center(&shell, "S2"));
    let middle = (left + right) / 2;
    shell.handle("slash", &format!("{middle} {} {middle} {}", bottom - 5, bottom + 20));
    assert_eq!(cuts(&shell), 2, "both directions of one link");
    shell.handle("heal", "");
    let y = (above + bottom) / 2;
    shell.handle("slash", &format!("0 {y} 384 {y}"));
    assert_eq!(cuts(&shell), 12, "both directions of the six links between the two sides");
    assert!(picture(&shell).contains("class=\"wall bad\""), "the wall shows before a message runs into it");
    let before = shell.position();
    shell.handle("slash", "0 0 3 3");
    shell.handle("slash", "");
    assert_eq!(shell.position(), before, "a line that crosses nothing has no effect");
}

#[test]
fn what_is_wrong_with_a_clock_or_a_link_is_written_in_the_picture_and_beside_its_lane() {
    for figure in selected().filter_map(|entry| entry.run()) {
        let mut shell = in_lab(Shell::new(figure, "figure", Settings::default(), None).unwrap());
        shell.handle("select:2", "");
        assert!(shell.region("tools").as_str().contains("data-do=\"skew:2:300\""));
        shell.handle("skew:2:300", "");
        assert!(shell.region("timeline").as_str().contains("+300 ms"), "{}", figure.info().id);
        // In these scenes, S1 and S2 always have cards and a link.
        if ["paxos", "version-vectors", "crdt"].contains(&figure.info().id) {
            assert!(picture(&shell).contains(">clock +300 ms<"), "{}", figure.info().id);
            shell.handle("trouble:1:2:0", "");
            shell.handle("trouble:1:2:1", "");
            assert!(picture(&shell).contains(">slow, lossy"), "{}", figure.info().id);
        }
    }
}

#[test]
fn a_counterexample_is_one_of_what_the_reader_looks_at_where_the_rule_matters_to_that() {
    let figure = demos::demos::find_run("crdt").unwrap();
    for (kind, rule, found) in [
        ("pn-counter", "max", "type=pn-counter"),
        ("lww-set", "tombstones", "type=lww-set"),
        ("or-set", "once", "type=or-set"),
        ("g-set", "tags", "type=or-set"),
    ] {
        let mut shell = in_lab(Shell::new(figure, "f", Settings::default(), None).unwrap());
        shell.handle("option:type", kind);
        shell.handle(&format!("find:{rule}"), "");
        while shell.is_busy() {
            shell.advance(16_000);
        }
        assert!(shell.fragment().contains(found), "{kind} without {rule}: {}", shell.fragment());
        assert!(shell.region("story").as_str().contains("Invariant violated"), "{kind} without {rule}");
    }
}
