//! Checks that programs which were written for released versions keep working.
//!
//! The programs are compiled, but not run. If one no longer compiles, correct the library and not the program.
#![allow(clippy::unwrap_used)]

/// Compiles a call of each function with the given types. Generic parameters are in brackets before the name.
macro_rules! functions {
    ($(
        $([$($generics:tt)*])? $($path:ident)::+ ($($argument:ident: $type:ty),*)
        $(.$wait:tt)? $(-> $result:ty)?;
    )*) => {$(
        const _: () = {
            async fn call<$($($generics)*)?>($($argument: $type),*) {
                let _ $(: $result)? = $($path)::+($($argument),*) $(.$wait)?;
            }
        };
    )*};
}

/// Compiles a read of each field with the given type. The struct can have more fields.
macro_rules! fields {
    ($($owner:ty { $($field:tt: $type:ty),* })*) => {$(
        const _: fn(&$owner) = |value| { $(let _: *const $type = &raw const value.$field;)* };
    )*};
}

/// Compiles a pattern for each variant. The enum can have more variants.
macro_rules! variants {
    ($($owner:ident { $($variant:ident),* })*) => {$(
        const _: fn(&$owner) = |value| { $(let _ = matches!(value, $owner::$variant { .. });)* };
    )*};
}

mod restored;

// The programs name many items without using them, and never change, so they cannot follow new lints.
#[rustfmt::skip]
#[allow(unused, clippy::print_stdout, clippy::all)]
#[path = "../../../tests/data/released"]
mod programs {
    #[path = "f2c475c/program.rs"]
    mod v0_4_0;
    #[path = "8fd6057/program.rs"]
    mod v0_5_0;
    #[path = "bd287e7/program.rs"]
    mod v0_6_0;
}
