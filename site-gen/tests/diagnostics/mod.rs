//! Tests how problems are reported in general. A feature's own messages are tested with that feature.

mod format;
mod grouping;
mod severity;
mod strict;
