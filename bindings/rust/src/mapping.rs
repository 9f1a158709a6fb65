//! The macro that maps a client's error types variant by variant.

use derrno::{Code, Status};

/// The value of a `match` arm: a status, or a code if the variant reveals nothing more.
pub(crate) trait Arm {
    fn into_status(self) -> Status;
}

impl Arm for Code {
    fn into_status(self) -> Status {
        Status::from_code(self)
    }
}

impl Arm for Status {
    fn into_status(self) -> Status {
        self
    }
}

/// Implements `ClientError` for each type, with a `match` whose arms give a code or a status.
///
/// Also defines `recognize`, which downcasts to each type, and `mapped`, which lists the types and
/// patterns for the comparison with the client's source. The types after `@values` do not
/// implement `Error`, so they cannot be downcast.
macro_rules! map_errors {
    (
        |$error:ident|
        $(impl $type:ty => $arms:tt)*
        $(@values $(impl $value:ty => $value_arms:tt)*)?
    ) => {
        $(map_errors!(@impl $error, $type, $arms);)*
        $($(map_errors!(@impl $error, $value, $value_arms);)*)?

        pub(crate) fn recognize(
            error: &(dyn std::error::Error + 'static),
        ) -> Option<derrno::Status> {
            $(if let Some(error) = error.downcast_ref::<$type>() {
                return Some(crate::ClientError::to_status(error));
            })*
            None
        }

        #[cfg(test)]
        pub(crate) fn mapped() -> Vec<crate::upstream::Mapped> {
            vec![
                $((std::any::type_name::<$type>(), stringify!($arms)),)*
                $($((std::any::type_name::<$value>(), stringify!($value_arms)),)*)?
            ]
        }
    };
    (@impl $error:ident, $type:ty, {
        match ($subject:expr) in $($variants:ident)::+;
        $($pattern:pat => $status:expr,)*
    }) => {
        map_errors!(@impl $error, $type, ({
            use $($variants)::+::*;
            // A misspelled variant would be a binding that matches everything.
            #[deny(non_snake_case, unreachable_patterns)]
            match $subject {
                $($pattern => crate::mapping::Arm::into_status($status),)*
            }
        }));
    };
    (@impl $error:ident, $type:ty, ($status:expr)) => {
        impl crate::sealed::Sealed for $type {}

        impl crate::ClientError for $type {
            fn to_status(&self) -> derrno::Status {
                #[allow(unused_variables)]
                let $error = self;
                crate::mapping::Arm::into_status($status)
            }
        }
    };
}
