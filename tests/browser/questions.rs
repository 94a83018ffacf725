//! Tests how questions are graded, with the current script and with a theme's copy of a released one.

use serde_json::json;
use site_gen::internal::{Mount, Server};
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{Project, served};

const RELEASED_SCRIPT: &str = include_str!("../compat/fixtures/567dd30d/progress.js");

/// Serves a quiz of prompts and answers, and other files.
fn quiz(questions: &[(&str, &str)], files: &[(&str, &str)]) -> Server {
    let question = |(prompt, answer): &(&str, &str)| {
        format!("{prompt}\n\n<details>\n<summary>Answer</summary>\n\n{answer}\n\n</details>\n\n")
    };
    let page = format!("# Pumps\n\n## Quiz\n\n{}", String::from_iter(questions.iter().map(question)));
    let site = Project::of(&[&[("site.toml", ""), ("content/index.md", page.as_str())], files].concat());
    served(&site.generate().output, Mount::untouched("docs"))
}

async fn pick(browser: &Browser, question: usize, choice: usize) -> String {
    browser.click(&format!("#_quiz-{question} li:nth-child({choice}) .pick")).await;
    browser.text(&format!("#_quiz-{question} .outcome")).await
}

async fn enter(browser: &Browser, question: usize, text: &str) -> String {
    let script = format!(
        "const form = document.querySelector('#_quiz-{question} .guess');
         form.querySelector('input').value = {text:?};
         form.requestSubmit();
         return form.nextElementSibling.textContent.trim()"
    );
    browser.script(&script).await.as_str().unwrap().to_owned()
}

const MARKS: &str = "return [...document.querySelectorAll('.question')].map((it) => it.dataset.mark)";

#[test]
fn a_theme_with_the_released_script_grades_as_the_current_script_does() {
    let reasons = "**Correct answer: 2**\n\nOption 1 is wrong because `x` is lost. Option 2 is correct because it is saved.";
    let questions = [
        ("Which?\n\n1. x\n2. y", reasons),
        ("Which?\n\nA) x\nB) y", "**Correct answer: B**"),
        ("How many?", "**Correct answer: 63** (60 to 66)"),
    ];
    let servers = [quiz(&questions, &[]), quiz(&questions, &[("static/progress.js", RELEASED_SCRIPT)])];
    in_browser(|browser| async move {
        for (server, excuse) in servers.iter().zip([" Only your first attempt counts.", ""]) {
            browser.open(&server.url()).await;
            assert_eq!(browser.text(".score-text").await, "0 of 3 right, 3 to go");
            assert_eq!(pick(&browser, 1, 1).await.trim(), "Not quite. x is lost.");
            assert_eq!(pick(&browser, 1, 2).await.trim(), format!("Correct. It is saved.{excuse}"));
            assert_eq!(pick(&browser, 2, 2).await.trim(), "Correct.");
            assert_eq!(enter(&browser, 3, "66").await, "Correct.");
            browser.reload().await;
            assert_eq!(browser.script(MARKS).await, json!(["wrong", "right", "right"]));
            browser.expect_no_complaint("the quiz").await;
        }
    });
}

#[test]
fn readers_may_type_a_number_in_any_usual_form() {
    let answers = ["**Correct answer: 1,250 ms**", "**Correct answer: -0.75**", "**Correct answer: 75%**"];
    let server = quiz(&answers.map(|answer| ("How much?", answer)), &[]);
    in_browser(|browser| async move {
        browser.open(&server.url()).await;
        for (question, forms, outcome) in [
            (1, "soon|1.25 s|1,2,3|1 or 2", "Enter a number in ms."),
            (1, "1250|1,250|1.250,0|1 250 ms|1250ms|1.25e3|１２５０|+1250.0", "Correct."),
            (1, "1.250", "Not quite. Too low."),
            (2, "-0.75k|-0.75 million|-0.75%", "Enter a number."),
            (2, "-0.75|−0,75|-.75|-3/4|-0,750", "Correct."),
            (2, "0.75", "Not quite. Too high."),
            (3, "75|75 %", "Correct."),
            (3, "75,000", "Not quite. Too high."),
        ] {
            for form in forms.split('|') {
                let feedback = enter(&browser, question, form).await;
                assert_eq!(feedback.trim_suffix(" Only your first attempt counts."), outcome, "{form}");
            }
        }
        assert_eq!(browser.script(MARKS).await, json!(["right", "right", "right"]));
    });
}

#[test]
fn several_correct_choices_must_all_be_picked_and_starting_over_allows_a_new_attempt() {
    let questions = [
        ("Which?\n\n- [x] x\n- [ ] y\n- [x] z", "Both work."),
        ("Which?\n\n1. x\n2. y", "**Correct answer: 3**"),
    ];
    let server = quiz(&questions, &[]);
    in_browser(|browser| async move {
        browser.open(&server.url()).await;
        let count = |selector: &str| format!("return document.querySelectorAll('{selector}').length");
        assert_eq!(browser.script(&count(".question input, #_quiz-2 .pick")).await, 0);
        assert_eq!(browser.script(&count("#_quiz-2 .choice")).await, 2, "readers grade themselves");
        assert_eq!(pick(&browser, 1, 1).await.trim(), "Correct. 1 of 2 right, 1 to go.");
        pick(&browser, 1, 2).await;
        assert_eq!(browser.script(MARKS).await, json!(["wrong", ""]));
        browser.click(".again").await;
        pick(&browser, 1, 3).await;
        assert_eq!(browser.script(MARKS).await, json!(["", ""]));
        pick(&browser, 1, 1).await;
        assert_eq!(browser.script(MARKS).await, json!(["right", ""]));
    });
}

#[test]
fn choices_and_lists_keep_their_numbers() {
    let questions =
        [("Which?\n\n3. x\n4. y", "Correct answer: y"), ("Sort these:\n\n1. x\n2. y", "First y.")];
    let server = quiz(&questions, &[]);
    in_browser(|browser| async move {
        browser.open(&server.url()).await;
        let script = "const style = (selector, part) => getComputedStyle(document.querySelector(selector), part);
             return [style('li + li .pick', '::before').content, style('.family-quiz > ol > li').listStyleType]";
        assert_eq!(browser.script(script).await, json!(["\"4.\"", "decimal"]));
    });
}
