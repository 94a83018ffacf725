//! Tests the player's stage: the parts that must fit in the window, the free-play tools, and the motion of tokens.

use std::time::Duration;

use fantoccini::key::Key;
use serde_json::json;
use site_gen::internal::{Mount, Server};
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{book, served};

const CORE_DEMOS: [&str; 7] =
    ["raft-election", "raft-log", "raft-membership", "vector-clocks", "version-vectors", "crdt", "crdt-text"];

const HELPERS: &str = r#"
  const figure = document.querySelector('figure[data-demo]');
  const frames = async (count) => { while (count--) await new Promise(requestAnimationFrame); };
  const press = async (command) => {
    figure.querySelector(`[data-do="${command}"]`).dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await frames(2);
  };"#;

/// A script that lists the parts of the player that are missing, off screen or covered, both before the run and in free
/// play.
const UNSEEN_PARTS: &str = r"
  const unseen = (selectors) => selectors.filter((selector) => {
    const parts = [...figure.querySelectorAll(selector)];
    return parts.length === 0 || parts.some((part) => {
      const lines = [...part.getClientRects()];
      return lines.length === 0 || lines.some(({ left, right, top, bottom }) =>
        [top + 3, bottom - 3].some((y) => !part.contains(document.elementFromPoint((left + right) / 2, y))));
    });
  });
  const always = ['.picture > .demo-drawing', '.strip > .bar > .main'];
  const asking = unseen([...always, '.strip > .bar > .mode', '.ask .question', '.answers button, .ask .hint']);
  // The player may take the whole window, without the page's title.
  await press('free-play');
  figure.querySelector('.player').scrollIntoView({ block: 'end', behavior: 'instant' });
  // The other controls are under More, and Heal is hidden until a link breaks.
  const controls = `.strip > .bar > :is([data-do=undo], [data-do=more]${innerWidth < 500 ? '' : ', input, .mode'})`;
  return { asking, free: unseen([...always, controls, '.told p']) }";

/// A script that uses the free-play tools while the run is paused. It returns the commands that moved a control or
/// advanced the clock, and the crashed nodes.
const USE_TOOLS: &str = r"
  const places = () => [...figure.querySelectorAll(':is(.picture, .strip > .bar) button')].filter((it) => it.checkVisibility()).map((control) => {
    const { x, y, width, height } = control.getBoundingClientRect();
    return [x, y + scrollY, width, height].map(Math.round);
  }).join(' ');
  await press('free-play');
  const [start, before] = [figure.dataset.time, places()];
  while (figure.dataset.time === start) await frames(1);
  await press('play');
  const time = figure.dataset.time;
  const result = { moved: [], resumed: [] };
  const request = figure.querySelector('.picture button.request').dataset.do;
  for (const command of [request, 'select:2', 'crash:2', 'select:3', 'isolate:3', 'heal', 'more', 'tool:drop', 'deselect']) {
    await press(command);
    if (places() !== before) result.moved.push(command);
    if (figure.dataset.time !== time) result.resumed.push(command);
  }
  result.crashed = [...figure.querySelectorAll('.picture .crashed')].map((node) => node.dataset.key);
  await press('play');
  while (figure.dataset.time === time) await frames(1);
  return result";

/// A script that takes eight steps through a guided run. It returns whether the run advanced, and the classes of
/// the tokens that slid.
const COUNT_SLIDES: &str = r"
  const slides = new Set();
  for (let step = 0; step < 8; step++) {
    figure.querySelector('.demo-shell').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    await null;
    const animations = figure.querySelector('.demo-drawing').getAnimations({ subtree: true });
    for (const { effect } of animations) if (effect.getKeyframes()[0].translate) slides.add(effect.target.classList[0]);
  }
  return [Number(figure.dataset.position) >= 8, [...slides]]";

/// A script that pauses free play while a history scrolls. It returns the kinds of shapes that slide, the number of
/// different distances, and the number of shapes that still move.
const PAUSE_DURING_A_SLIDE: &str = r"
  const slides = () => figure.querySelector('.demo-drawing').getAnimations({ subtree: true })
    .filter(({ effect }) => effect.getKeyframes()[0].translate);
  await press('free-play');
  for (let count = 0; count < 20 && slides().length === 0; count++) {
    figure.querySelector(`[data-do='request:1:send-S2']`).click();
    await frames(1);
  }
  const sliding = slides();
  const offsets = new Set(sliding.map(({ effect }) => effect.getKeyframes()[0].translate));
  const kinds = ['.token', 'path', '.node'].filter((kind) => sliding.some(({ effect }) => effect.target.matches(kind)));
  figure.querySelector('[data-do=play]').click();
  return [kinds, offsets.size, sliding.filter(({ playState }) => playState === 'running').length]";

/// A script that clicks a message as if it were over the middle of the last node. It returns whether its menu opens.
const CLICK_THROUGH_MESSAGE: &str = r"
  await press('free-play');
  while (!figure.querySelector('.picture .message')) await frames(1);
  const node = [...figure.querySelectorAll('.picture .node')].at(-1);
  const { x, y, width, height } = node.querySelector('g').getBoundingClientRect();
  const click = new MouseEvent('click', { bubbles: true, clientX: x + width / 2, clientY: y + height / 2 });
  figure.querySelector('.picture .message').dispatchEvent(click);
  await frames(2);
  return figure.querySelector('.menu').dataset.anchor === node.dataset.do";

/// A script that defines `relational`: the page's selectors that use `:has()`, with `.HAS` in its place.
const RELATIONAL_SELECTORS: &str = r"
  const selectors = (rules, parent) => [...rules].flatMap((rule) => {
    const own = rule.selectorText?.replace(/:has\(/g, '.HAS:is(').replace(/\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)/g,
      (inner, at, text) => (/:(is|where)$/.test(text.slice(0, at)) ? '[any]' : inner.includes('.HAS') ? '.HAS' : ''));
    const full = own?.split(', ').flatMap((selector) => parent.map((outer) => selector.replaceAll('&', outer)));
    return [...(full ?? []), ...selectors(rule.cssRules ?? [], full ?? parent)];
  });
  const all = [...document.styleSheets, ...document.adoptedStyleSheets].flatMap((sheet) => selectors(sheet.cssRules, ['']));
  const relational = all.filter((selector) => selector.includes('.HAS'));";

/// A script that lists the selectors in which `:has()` is followed by a descendant without a name, class or attribute.
const BROAD_SELECTORS: &str = r"
  return [relational.length > 0, relational.filter((selector) => /\.HAS.*[^+~] (\*|:)[\w:-]*$/.test(selector))]";

/// A script that lists the ancestors of a scene through whose `:has()` a rule selects other elements.
const RELATIONAL_ANCESTORS: &str = r"
  const anchors = relational.flatMap((selector) => /^([^(]*?)\.HAS\S* /.exec(selector)?.[1].replace(/:(not|is|where|nth-[\w-]+)\b/g, '') ?? []);
  return [...new Set(anchors)].filter((anchor) => document.querySelector('#raft-log .picture').closest(anchor))";

/// A script that lists the selectors in which `:has()` is followed by a sibling at any distance.
const DISTANT_SIBLINGS: &str = r"
  return relational.filter((selector) => /\.HAS\S* ~ /.test(selector))";

/// A script that returns the position of each block of the article, with and without the rules that skip unseen ones.
const BLOCK_POSITIONS: &str = r"
  const article = document.querySelector('article');
  return [true, false].map((isSkipping) => {
    article.classList.toggle('has-free-play', isSkipping);
    return [...article.children].map((block) => block.offsetTop);
  })";

fn serve() -> Server {
    served(book(), Mount::untouched(""))
}

async fn open(browser: &Browser, server: &Server, demo: &str) {
    browser.open(&format!("{}embed/{demo}/index.html", server.url())).await;
    browser
        .until("document.querySelector('figure[data-live=true]') && document.fonts.status === 'loaded'")
        .await;
}

/// Sets the viewport to 390 × 664 pixels for a phone, and otherwise to 1440 × 900.
async fn use_screen(browser: &Browser, is_phone: bool) {
    if is_phone {
        return browser.become_phone(390, 664).await;
    }
    // The window's size includes the browser's toolbars, so add their height to get a viewport of 900 pixels.
    browser.resize_viewport(1_440, 900).await;
    browser.until("innerHeight === 900").await;
}

#[test]
fn the_scene_question_and_controls_of_the_core_demos_fit_in_the_window() {
    for is_phone in [true, false] {
        in_browser(|browser| async move {
            let server = serve();
            use_screen(&browser, is_phone).await;
            let mut problems = Vec::new();
            for demo in CORE_DEMOS {
                open(&browser, &server, demo).await;
                let unseen = browser.script_async(&format!("{HELPERS}{UNSEEN_PARTS}")).await;
                if unseen != json!({ "asking": [], "free": [] }) {
                    problems.push(format!("{demo}: {unseen}"));
                }
            }
            assert!(problems.is_empty(), "on a phone: {is_phone}\n{}", problems.join("\n"));
        });
    }
}

#[test]
fn the_tools_of_free_play_stay_in_place_and_respect_pause() {
    for is_phone in [true, false] {
        in_browser(|browser| async move {
            let server = serve();
            use_screen(&browser, is_phone).await;
            open(&browser, &server, "raft-log").await;
            let result = browser.script_async(&format!("{HELPERS}{USE_TOOLS}")).await;
            let expected = json!({ "moved": [], "resumed": [], "crashed": ["S2"] });
            assert_eq!(result, expected, "on a phone: {is_phone}");
            browser.expect_no_complaint("free play").await;
        });
    }
}

#[test]
fn a_menu_opens_inside_the_window_and_works_with_the_keyboard() {
    for is_phone in [true, false] {
        in_browser(|browser| async move {
            let server = serve();
            use_screen(&browser, is_phone).await;
            open(&browser, &server, "raft-log").await;
            browser.click("[data-do=free-play]").await;
            browser.script("document.querySelector('[data-do=\"select:2\"]').focus()").await;
            browser.press(&char::from(Key::Enter).to_string()).await;
            let is_inside = "const { left, top, right, bottom } = document.querySelector('.menu').getBoundingClientRect();
              return left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight";
            assert_eq!(browser.script(is_inside).await, true, "on a phone: {is_phone}");
            browser.until("document.activeElement.closest('.menu')").await;
            browser.press(&char::from(Key::Escape).to_string()).await;
            browser
                .until("!document.querySelector('.menu') && document.activeElement.dataset.do === 'select:2'")
                .await;
        });
    }
}

#[test]
fn a_drag_between_two_lanes_sends_a_message() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &server, "vector-clocks").await;
        browser.click("[data-do=free-play]").await;
        browser.settle().await;
        browser
            .drag(".picture [data-do='select:1'] > .halo", ".picture [data-do='select:3'] > .halo", false)
            .await;
        browser.until("document.querySelector('.picture').innerHTML.includes('Cara merged')").await;
    });
}

#[test]
fn a_finger_that_holds_first_draws_a_vertical_cut() {
    in_browser(|browser| async move {
        let server = serve();
        use_screen(&browser, true).await;
        open(&browser, &server, "raft-election").await;
        browser.click("[data-do=free-play]").await;
        // The click leaves the top of the scene outside the viewport, and the player then scrolls back to it.
        browser.until("document.querySelector('.picture > svg').getBoundingClientRect().top > -1").await;
        browser.settle().await;
        let ends = "const { x, y, width, height } = document.querySelector('.picture > svg').getBoundingClientRect();
          return [0.02, 0.85].map((share) => [Math.round(x + 0.35 * width), Math.round(y + share * height)])";
        let [from, to] = serde_json::from_value(browser.script(ends).await).unwrap();
        browser.swipe(from, Duration::from_millis(600), to).await;
        browser.until("document.querySelector('[data-do=heal]:enabled')").await;
    });
}

/// One such selector anywhere makes Chromium restyle the whole demo for every new message, which halves its frame rate.
#[test]
fn no_selector_restyles_everything_inside_a_relational_selector() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &server, "raft-log").await;
        assert_eq!(
            browser.script(&format!("{RELATIONAL_SELECTORS}{BROAD_SELECTORS}")).await,
            json!([true, []])
        );
    });
}

#[test]
fn free_play_neither_restyles_nor_paints_the_rest_of_a_chapter() {
    in_browser(|browser| async move {
        let server = serve();
        let page = "module-5.2-consensus-and-coordination/index.html#demo:raft-log:free";
        browser.open(&format!("{}{page}", server.url())).await;
        browser
            .until(
                "!document.querySelector('#lock .picture').checkVisibility({ contentVisibilityAuto: true })",
            )
            .await;
        assert_eq!(browser.script(&format!("{RELATIONAL_SELECTORS}{RELATIONAL_ANCESTORS}")).await, json!([]));
        assert_eq!(browser.script(&format!("{RELATIONAL_SELECTORS}{DISTANT_SIBLINGS}")).await, json!([]));
        let positions = browser.script(BLOCK_POSITIONS).await;
        assert_eq!(positions[0], positions[1]);
    });
}

#[test]
fn a_message_that_passes_over_a_node_does_not_take_its_click() {
    in_browser(|browser| async move {
        let server = serve();
        // The last node of `raft-log` is a person, whose middle is the gap below the head.
        for demo in ["raft-election", "raft-log"] {
            open(&browser, &server, demo).await;
            assert_eq!(
                browser.script_async(&format!("{HELPERS}{CLICK_THROUGH_MESSAGE}")).await,
                json!(true),
                "{demo}"
            );
        }
    });
}

#[test]
fn only_messages_slide_unless_the_reader_prefers_reduced_motion() {
    in_browser(|browser| async move {
        let server = serve();
        for (preference, slides) in [("no-preference", vec!["message"]), ("reduce", vec![])] {
            browser.prefer("prefers-reduced-motion", preference).await;
            open(&browser, &server, "version-vectors").await;
            let result = browser.script_async(&format!("{HELPERS}{COUNT_SLIDES}")).await;
            assert_eq!(result, json!([true, slides]), "{preference}");
        }
    });
}

#[test]
fn a_history_scrolls_as_one_piece_and_pausing_puts_it_in_its_place() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &server, "vector-clocks").await;
        let result = browser.script_async(&format!("{HELPERS}{PAUSE_DURING_A_SLIDE}")).await;
        assert_eq!(result, json!([[".token", "path"], 1, 0]));
    });
}

#[test]
fn the_home_page_opens_on_a_running_cluster_and_the_ways_into_the_book() {
    for is_phone in [true, false] {
        in_browser(|browser| async move {
            let server = serve();
            use_screen(&browser, is_phone).await;
            browser.open(&format!("{}index.html", server.url())).await;
            browser
                .until(
                    "document.querySelector('figure[data-live=true]') && document.fonts.status === 'loaded'",
                )
                .await;
            let script = r#"
              const selectors = ['.prose > p a[href*="module-5.1"]', '.prose > p a[href*="build-raft"]', '.picture', '.note', '.strip > .bar'];
              const box = (selector) => document.querySelector(selector).getBoundingClientRect();
              const unseen = selectors.filter((selector) => box(selector).bottom > innerHeight);
              const [start, height] = [figure.dataset.time, figure.offsetHeight];
              while (figure.dataset.time === start) await frames(1);
              await press('suggested');
              while (!figure.querySelector('.note').textContent.includes('is the new leader')) await frames(1);
              await press('play');
              return { unseen, growth: figure.offsetHeight - height, hash: location.hash }"#;
            let result = browser.script_async(&format!("{HELPERS}{script}")).await;
            assert_eq!(result, json!({ "unseen": [], "growth": 0, "hash": "" }), "on a phone: {is_phone}");
            browser.expect_no_complaint("the home page").await;
        });
    }
}
