//! The operations that the host requests. Results are JSON, unless the table says otherwise.
//!
//! | Request | Result |
//! |---|---|
//! | `exercise.load` | Nothing, or an outcome if the code or the model is broken |
//! | `exercise.start`, the search's options | Nothing |
//! | `exercise.step`, a number of steps | The search's progress |
//! | `exercise.outcome` | The search's outcome |
//! | `exercise.replay`, a link's state | The run's outcome |
//! | `exercise.adapt`, the state of a link for another version of the model | The outcome of its schedule |
//! | `exercise.report`, a link's state, `folded` or `all` | The run's steps, for the workbench |
//! | `exercise.timeline`, a report, `wide` or `narrow` | SVG. This needs no `exercise.load`, and runs no JavaScript |
//! | `exercise.stage`, a link's state | The HTML in which `page.mount` plays the run |
//! | `page.*` | As for any pack |

use std::cell::{Cell, RefCell};

use demos_engine::editor::DemoEntry;
use demos_engine::figure::Settings;
use demos_engine::pack::{self, wire};
use demos_engine::player;
use serde::Serialize;

use crate::model::program::CodeError;
use crate::model::{self, Model};
use crate::report::{Check, Outcome, Report, timeline};
use crate::search::Search;
use crate::simulation::demo::NamedExercise;
use crate::simulation::link::{Adapted, Link};

const ENTRY: DemoEntry = DemoEntry::Run(&NamedExercise);

thread_local! {
    static SEARCH: RefCell<Option<Check>> = const { RefCell::new(None) };
    /// The test of the run that the player shows.
    static STAGED: Cell<Option<&'static Model>> = const { Cell::new(None) };
}

/// Handles an encoded request, and returns the encoded response.
pub(crate) fn respond(request: &[u8]) -> Vec<u8> {
    let fields = wire::decode(request).unwrap_or_default();
    if !fields.first().is_some_and(|operation| operation.starts_with("exercise.")) {
        STAGED.get().into_iter().for_each(model::select);
        return pack::respond(&[ENTRY], request);
    }
    match SEARCH.with_borrow_mut(|search| dispatch(search, &fields)) {
        Ok(results) => wire::encode(&[vec!["ok".to_owned()], results].concat()),
        Err(message) => wire::encode(&["error", &message]),
    }
}

fn dispatch(search: &mut Option<Check>, request: &[&str]) -> Result<Vec<String>, String> {
    Ok(match (request, search) {
        (["exercise.load"], _) => {
            model::load().map_or_else(|error| json(&Outcome::error(error)), |()| Vec::new())
        }
        (["exercise.start", options], search) => {
            let options = serde_json::from_str(options).map_err(|error| error.to_string())?;
            *search = Some(Check::new(Search::new(options)?));
            Vec::new()
        }
        (["exercise.step", count], Some(search)) => {
            json(&search.advance(count.parse().map_err(|_| format!("invalid number of steps {count:?}"))?))
        }
        (["exercise.outcome"], Some(search)) => {
            json(&search.outcome().ok_or("the search has no result yet")?)
        }
        (["exercise.replay", state], _) => {
            json(&match Link::parse(state).and_then(|link| link.replay(|_| {})) {
                Ok(run) => Outcome { run: Some((*state).to_owned()), ..Outcome::of(&run) },
                Err(problem) => Outcome::error(CodeError::new(problem.to_owned())),
            })
        }
        (["exercise.adapt", state], _) => json(&match Link::adapt(state) {
            Ok(Adapted { run, state, notice }) => Outcome { run: Some(state), notice, ..Outcome::of(&run) },
            Err(problem) => Outcome::error(CodeError::new(problem.to_owned())),
        }),
        (["exercise.report", state, extent], _) => json(&Report::of(&Link::parse(state)?, *extent == "all")?),
        (["exercise.timeline", report, arrangement], _) => vec![timeline::draw(report, arrangement)?],
        (["exercise.stage", state], _) => {
            let test = Link::parse(state)?.test;
            STAGED.set(Some(test));
            model::select(test);
            let preview = player::preview(ENTRY, &Settings::default(), None, None, None);
            vec![preview.map_err(|problem| problem.message)?.stage]
        }
        _ => return Err(format!("unexpected request {request:?}")),
    })
}

fn json(value: &impl Serialize) -> Vec<String> {
    Vec::from_iter(serde_json::to_string(value))
}
