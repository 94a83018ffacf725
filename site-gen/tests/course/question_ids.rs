//! Tests question ids, which let a quiz question move without losing readers' saved answers.

use site_gen::Severity;
use site_gen::internal::Generated;

use crate::support::exercises::build;

/// Returns a four-line quiz question. Its answer starts on the second line and has `attributes`.
fn question(attributes: &str) -> String {
    format!("**Why?**\n<details {attributes}><summary>Answer</summary>Because.</details>\n\n\n")
}

/// Builds a site with two quizzes, given the attributes of each question. The first question of each quiz starts on
/// line 5.
fn quizzes(one: &[&str], two: &[&str]) -> Generated {
    let page = |title: &str, all: &[&str]| {
        format!("# {title}\n\n## Quiz\n\n{}", all.iter().copied().map(question).collect::<String>())
    };
    build(&[("content/module-1-one.md", &page("One", one)), ("content/module-2-two.md", &page("Two", two))])
}

fn text<'a>(site: &'a Generated, name: &str) -> &'a str {
    std::str::from_utf8(&site.output.files[name]).unwrap()
}

#[test]
fn the_page_and_the_index_name_a_question_by_id_and_former_place() {
    for was in ["module-1-one/#quiz-2", "/module-1-one/index.html#_quiz-2", "module-1-one#quiz-2"] {
        let site = quizzes(&[""], &["", &format!("data-question-id='why' data-was='{was}'")]);
        assert_eq!(site.report.diagnostics, []);
        let attributes = "\"quiz-2\" data-id=\"why\" data-was=\"module-1-one/index.html#quiz-2\"";
        for page in ["module-2-two/index.html", "index.html"] {
            assert!(text(&site, page).contains(attributes), "{}", text(&site, page));
            assert_eq!(text(&site, page).matches("data-id=").count(), 1);
            assert!(!text(&site, page).contains("<!--question"));
        }
    }
}

#[test]
fn every_shape_of_question_takes_an_id() {
    let answer = |id: &str| {
        format!(
            "<details data-question-id='{id}'>\n<summary>Answer</summary>\n\n**Correct answer: 1**\n\n</details>\n"
        )
    };
    let item = answer("b").replace('\n', "\n   ");
    let page = format!(
        "# One\n\nHow many?\n\n{}\n## Quiz\n\n1. Why?\n   {item}\n### Last\n\nHow?\n\n{}",
        answer("a"),
        answer("c")
    );
    let site = build(&[("content/module-1-one.md", &page)]);
    for (position, id) in [("ask-1", "a"), ("quiz-1", "b"), ("quiz-2", "c")] {
        assert!(
            text(&site, "module-1-one/index.html").contains(&format!("\"{position}\" data-id=\"{id}\">")),
            "{id}"
        );
    }
}

#[test]
fn ids_that_would_lose_or_misplace_an_answer_are_reported() {
    let moved = "data-question-id='b' data-was='module-1-one/#quiz-1'";
    for (one, two, severity, message) in [
        ("", "data-question-id='a b'", Severity::Error, "not a valid question id"),
        ("", "data-was='quiz-1'", Severity::Error, "needs a question id"),
        ("", "data-question-id='b' data-was='3'", Severity::Error, "does not name"),
        ("", "data-question-id='b' data-was='module-1-one.md#quiz-1'", Severity::Error, "does not name"),
        ("data-question-id='a'", "data-question-id='a'", Severity::Error, "also used in"),
        ("data-question-id='a' data-was='quiz-1'", moved, Severity::Error, "also claims"),
        ("", moved, Severity::Error, "has no id"),
        (
            "",
            "data-question-id='b' data-was='module-1-on/#quiz-1'",
            Severity::Warning,
            "neither a page nor an alias",
        ),
    ] {
        let site = quizzes(&[one], &[two]);
        let [problem] = site.report.diagnostics.as_slice() else {
            panic!("{two}: {:#?}", site.report.diagnostics)
        };
        assert!(problem.message.contains(message) && problem.file.ends_with("two.md"), "{problem:#?}");
        assert_eq!(
            (problem.rule, problem.severity, problem.place.as_ref().unwrap().line),
            ("question", severity, 6)
        );
    }
    let site =
        build(&[("content/module-1-one.md", "# One\n\n<details data-question-id='a'>Text</details>\n")]);
    assert!(site.report.diagnostics[0].message.contains("not the answer"), "{:#?}", site.report.diagnostics);
}
