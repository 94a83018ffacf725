//! The former keys of interface strings that have been reworded. Translation files, templates and scripts may still use them.

/// Pairs of a former interface string and its current wording, both of which are translation keys. The two strings have
/// the same placeholders.
pub(super) const ALIASES: &[(&str, &str)] = &[
    ("Where you are", "Breadcrumbs"),
    ("Skip to the text", "Skip to content"),
    ("Pages of the book", "Site navigation"),
    ("Colour scheme", "Color scheme"),
    (
        "This page isn’t translated yet. Here it is in {language}.",
        "This page has not been translated yet, so it is shown in {language}.",
    ),
    ("This translation is older than its original.", "This translation may be out of date."),
    ("The whole track on one page", "View the whole track on one page"),
    (
        "to read in one go, to search with the browser, or to print",
        "for continuous reading, searching, or printing",
    ),
    (
        "All {count} modules on one page: to read in one go, to search with the browser, and to print.",
        "All {count} modules on one page, for continuous reading, searching, or printing.",
    ),
    ("Nothing here", "Page not found"),
    (
        "There is no page at this address. It may have moved.",
        "There is no page at this URL. It may have moved.",
    ),
    ("Go to the start of {site}", "Go to the {site} home page"),
    ("Words to search for", "Search terms"),
    ("choose", "select"),
    ("No page says “{typed}”; this is “{words}”.", "No results for “{typed}”. Showing “{words}” instead."),
    ("No page says “{typed}”.", "No page contains “{typed}”."),
    ("Nothing found for “{query}”.", "No results for “{query}”."),
    ("Try another word for it, or only its beginning.", "Try a different word, or just its first letters."),
    ("Looks through all {count} pages as you type.", "Type to search all {count} pages."),
    (
        "A part of the search could not be loaded. Type on for another try.",
        "Part of the search index failed to load. Keep typing to retry.",
    ),
    (
        "Search could not be loaded. Close it and open it again for another try.",
        "Search failed to load. Close and reopen it to retry.",
    ),
    ("Marked on this page: {query}", "Matches on this page: {query}"),
    ("Previous mark", "Previous match"),
    ("Next mark", "Next match"),
    ("Clear the marks", "Clear highlights"),
    ("Not copied", "Copy failed"),
    (
        "Every question is answered. You can mark this module as done.",
        "All questions answered. You can mark this module as done.",
    ),
    ("Begun", "Started"),
    ("Continue where you stopped", "Continue where you left off"),
    ("I had it right", "I got it right"),
    ("I had it wrong", "I got it wrong"),
    ("How did it go?", "How did you do?"),
    ("Right.", "Correct."),
    ("It’s more than that.", "Too low."),
    ("It’s less than that.", "Too high."),
    ("That’s no number.", "Enter a number."),
    ("Try again what is still open", "Unfinished questions and missions"),
    (
        "{count} question: think first, then open the answer and say how it went.|{count} questions: think first, then open the answer and say how it went.",
        "{count} question: think first, then open the answer and grade yourself.|{count} questions: think first, then open each answer and grade yourself.",
    ),
    ("Your progress: keep, move or clear it", "Save, load, or clear your progress"),
    (
        "Finished modules, answers and tasks are kept in this browser and go nowhere else. A file takes them to another one.",
        "Your progress is stored only in this browser. To move it to another browser, save it to a file and load it there.",
    ),
    ("File with progress", "Progress file"),
    ("Keep it", "Cancel"),
    (
        "“{file}” holds no progress. Nothing was changed.",
        "“{file}” is not a progress file. Nothing was changed.",
    ),
    ("Loaded and added to what was here: {what}.", "Added to your progress: {what}."),
    (
        "This forgets {what}. It can’t be taken back, unless you have saved it to a file.",
        "This deletes {what}. You can’t undo this without a saved file.",
    ),
];
