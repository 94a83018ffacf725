//! `unknown-language`: a code block's label doesn't name a language that can be highlighted.

use foldhash::HashMap;

use crate::Diagnostic;
use crate::base::caching::hash::key;
use crate::markdown::{EXERCISE, WIDGET, style_of_name};
use crate::render::highlight;
use crate::render::theme::tokens;
use crate::site::Site;
use crate::site::cache::Cache;

/// Real languages that have no grammar. Their blocks are shown as plain text, and their authors have nothing to correct.
const WITHOUT_GRAMMAR: &str = "abap abnf agda alloy antlr apex apl aql autohotkey avro bicep bnf bpftrace caddy caddyfile \
    cairo capnp cedar cel cobol coq cucumber cue cypher dafny datalog dax dbml dhall dtrace earthfile ebnf eql esql flatbuffers \
    flux forth gherkin gleam gremlin grok haproxy haxe hlsl hocon http idris influxql jmespath jq jsonnet jsonpath just justfile \
    kdl kql ksql kusto logql logsql logstash lucene mathematica meson metricsql mojo move ninja nrql nushell pkl pluscal prisma \
    prolog promela prometheus promql prql pseudo pseudocode raku rego river ron sas sentinel smalltalk smithy soql sparql spl \
    splunk stata thrift tla tla+ tlaplus traceql turtle vba vbnet vcl vrl wasm wat wit xpath xquery yang yara";

pub(super) fn check(site: &Site, cache: &Cache) -> Vec<Diagnostic> {
    let mut hints = HashMap::default();
    let mut found = Vec::new();
    for document in site.pages.iter().filter_map(|page| page.document.as_ref()) {
        for fence in &document.fences {
            let label = fence.label.as_str();
            if fence.is_demo()
                || label == tokens::LABEL
                || highlight::own_syntax(label, &site.settings.syntaxes).is_some()
            {
                continue;
            }
            // An enabled exercise or widget has another label. This is not mere advice, because readers miss the block.
            if let Some(kind) = [EXERCISE, WIDGET].into_iter().find(|kind| *kind == label) {
                let message = format!("this block is shown as code, because the site has no {kind}s");
                let hint =
                    format!("enable it with `[{kind}s.NAME]` in `site.toml`, or label the block `text`");
                found.push(document.warning("unsupported", fence.label_span.clone(), message).hint(hint));
                continue;
            }
            // Cache the result, so that a build with no new code blocks doesn't need to load the syntax grammars.
            let known = || cache.result(key(&["label", label]), || hint(label));
            let Some(hint) = hints.entry(label).or_insert_with(known) else { continue };
            let message = format!("syntax highlighting is not available for `{label}`");
            let diagnostic = document.warning("unknown-language", fence.label_span.clone(), message);
            found.push(diagnostic.hint(hint.as_str()));
        }
    }
    found
}

/// Returns the hint for a code block label that can't be highlighted, or `None` if the label is a known language.
fn hint(label: &str) -> Option<String> {
    if WITHOUT_GRAMMAR.split(' ').any(|name| name.eq_ignore_ascii_case(label)) {
        return None;
    }
    (!highlight::knows(label)).then(|| match highlight::nearest_label(label) {
        _ if label == "figure" => {
            "MyST's directives are not supported; write `![Caption](a.png){#fig-name}`".to_owned()
        }
        _ if style_of_name(label).is_some() => {
            "for an admonition, write a quotation that starts with `> [!NOTE]`; for plain text, label the block `text`".to_owned()
        }
        Some(nearest) => format!("did you mean `{nearest}`? the block is shown as plain text"),
        None => "the block is shown as plain text; label it `text` to silence this warning".to_owned(),
    })
}
