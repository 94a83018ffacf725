//! The checks that every demo must pass.

demos_engine::conformance!(two_phase_commit::DEMOS);
