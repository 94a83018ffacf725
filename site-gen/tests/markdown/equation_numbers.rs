//! Tests equation numbers and references to equations.

use crate::support::page::{MKDOCS_CONFIG, PLAIN, Page};

#[test]
fn numbers_run_through_the_page() {
    let text = r"$$\begin{equation} a \end{equation}$$

\begin{align}
b \\ c \notag \\ d
\end{align}

$$e \tag{7}$$ $$f$$ $$\begin{align*} g \end{align*}$$

```math
\begin{gather} h \end{gather}
```";
    Page::build(&[MKDOCS_CONFIG], text).has(&["(1)", "(2)", "(3)", "(7)", "(4)"]).lacks("(5)").reports(&[]);
}

#[test]
fn references_work_forward_backward_and_in_prose() {
    let text = r"$\eqref{eq:b}$ and \eqref{eq:a_1}, $\ref{eq:b}$.

$$\begin{equation} a \label{eq:a_1} \end{equation}$$

$$b \tag{B.2} \label{eq:b}$$

$$c = \eqref{eq:a_1}$$ [link](#eq:b)";
    let references = [r##"href="#eq:b">(B.2)<"##, r##"href="#eq:a_1">(1)<"##, r##"href="#eq:b">B.2<"##];
    let targets = [r#"id="eq:a_1""#, r#"id="eq:b""#, r##"href="#eq:a_1">(1)<"##, r##"href="#eq:b">link"##];
    Page::build(&[MKDOCS_CONFIG], text).has(&references).has(&targets).lacks("??").reports(&[]);
}

#[test]
fn tags_and_labels_work_outside_numbered_environments() {
    for (formula, parts) in [
        (r"$$\begin{aligned} a &= 1 \tag{x} \\ b &= 2 \end{aligned}$$", &["(x)"][..]),
        (r"$$\begin{aligned} a \tag{x} \\ b \tag {y} \end{aligned}$$", &["(x)", "(y)"]),
        (
            r"$$\begin{equation}\begin{aligned} a \label{l} \\ b \end{aligned}\end{equation}$$",
            &["id=\"l\"", "(1)"],
        ),
        (r"$$a \label{l}$$ $\eqref{l}$", &["id=\"l\"", "(1)", "(1)"]),
        (r"$$a \tag{$\star$} \label{größe 1}$$ $$b \tag{<1'>}$$", &["id=\"größe-1\"", "(⋆)", "(&lt;1'&gt;)"]),
        (r"$$a \nonumber$$ $b \tag{2}$", &["<math", "(2)"]),
    ] {
        Page::build(&[PLAIN], formula).has(parts).reports(&[]);
    }
}

#[test]
fn a_reference_to_an_unknown_label_is_reported() {
    Page::build(&[PLAIN], "Text.\n\n$\\eqref{nope}$")
        .has(&["(??)"])
        .lacks("href")
        .reports(&["3: no equation on this page has the label `nope`"]);
}
