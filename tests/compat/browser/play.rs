//! The released packs respond to a reader, through the current loader and under the current security policy.

use site_gen::DemoMode;
use site_gen::serve::{Mount, Server};
use whole_site_tests::browser::Browser;
use whole_site_tests::served;

use crate::{LIVE, fixture_path, in_chromium, packs_site};

const POSITION: &str = "Number(document.querySelector('figure[data-demo]').dataset.position)";

fn serve(release: &str) -> Server {
    served(&packs_site(release, DemoMode::BuiltIn), Mount::untouched("docs/v1"))
}

async fn click(browser: &Browser, command: &str) {
    browser.click(&format!(".demo-stage [data-do='{command}']")).await;
}

async fn position(browser: &Browser) -> u64 {
    browser.script(&format!("return {POSITION}")).await.as_u64().unwrap()
}

#[test]
fn every_pack_plays_rewinds_takes_faults_and_restores_its_links() {
    let locks = "each participant locks its data";
    let packs = [
        ("0c89bbb3", "scene", locks),
        ("0c89bbb3", "ring", "has token number 2"),
        ("0a2a2671", "drawing", locks),
        ("bbd4cd05", "containers", locks),
        ("87423787", "buttons", locks),
        ("1a235731", "episodes", locks),
        ("fcbcf868", "fitted", locks),
        ("7c2d5ce9", "scripted", locks),
        ("66a2af1e", "cuts", locks),
        ("d96ee0fc", "skip", locks),
    ]
    .map(|(release, pack, note)| (serve(release), pack, note));

    in_chromium(async |browser| {
        for &(ref server, pack, note) in &packs {
            browser.open(&format!("{}{pack}/", server.url())).await;
            browser.until(LIVE).await;
            click(&browser, "choose:0").await;
            click(&browser, "play").await;
            browser
                .until(&format!(
                    "document.querySelector('.demo-stage .note')?.textContent.includes('{note}')"
                ))
                .await;

            let paused_at = position(&browser).await;
            click(&browser, "lab").await;
            click(&browser, "previous").await;
            browser.until(&format!("{POSITION} < {paused_at}")).await;

            let crashed = "document.querySelector('.demo-stage [data-do=\"select:3\"]').matches('.crashed')";
            browser.until(&format!("!{crashed}")).await;
            // Since 0.4.0, faults are in a node's menu.
            let has_menus = !matches!(pack, "scene" | "ring" | "drawing" | "containers");
            for command in if has_menus { ["select:3", "crash:3"] } else { ["tool:crash", "select:3"] } {
                click(&browser, command).await;
            }
            browser.until(crashed).await;

            browser.until("location.hash.endsWith('c3')").await;
            browser.open(&browser.url().await).await;
            browser.until(&format!("{LIVE} && {crashed}")).await;
            browser.expect_no_complaint(pack).await;
        }
    });
}

#[test]
fn released_links_open_in_the_pack_with_a_scene() {
    let server = serve("0c89bbb3");
    let links = std::fs::read_to_string(fixture_path("0c89bbb3/two-phase-commit-links.txt")).unwrap();
    assert!(!links.is_empty());
    in_chromium(async |browser| {
        for link in links.lines() {
            let at = link.split(';').find_map(|field| field.strip_prefix("at=")).unwrap();
            browser.open(&format!("{}scene/#{link}", server.url())).await;
            browser.until(&format!("{LIVE} && {POSITION} === {at}")).await;
            browser.expect_no_complaint(link).await;
        }
    });
}

#[test]
fn the_pack_with_buttons_shows_them_in_free_play() {
    let server = serve("87423787");
    in_chromium(async |browser| {
        browser.open(&format!("{}buttons/#demo:two-phase-commit:free", server.url())).await;
        browser.until(LIVE).await;
        browser.until("document.querySelector('.demo-shell[data-phase=free] [data-do^=\"request:\"]')").await;
        browser.until(&format!("{POSITION} > 0")).await;
        browser.expect_no_complaint("free play").await;
    });
}

#[test]
fn the_pack_with_episodes_describes_a_request() {
    let server = serve("1a235731");
    in_chromium(async |browser| {
        browser.open(&format!("{}episodes/#demo:two-phase-commit:free", server.url())).await;
        browser.until(&format!("{LIVE}?.querySelector('[data-phase=free]')")).await;

        browser.click(".demo-stage [data-do^='request:']").await;
        browser.until("document.querySelector('.episode .beat.is-outcome')?.checkVisibility()").await;
        browser.expect_no_complaint("an episode").await;
    });
}
