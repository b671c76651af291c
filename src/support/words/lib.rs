//! Enums whose variants have words, for texts, logs and metrics.

/// Declares an enum with `as_str`, `from_word`, `ALL` and `Display`. `ALL` and `from_word` leave out the variants in
/// `unlisted`, which come last.
#[macro_export]
macro_rules! words {
    (
        $(#[$meta:meta])*
        $vis:vis enum $name:ident { $($(#[$about:meta])* $variant:ident = $word:literal,)+ }
        $(unlisted { $($(#[$about_unlisted:meta])* $unlisted:ident = $unlisted_word:literal,)+ })?
    ) => {
        $(#[$meta])*
        $vis enum $name {
            $($(#[$about])* $variant,)+
            $($($(#[$about_unlisted])* $unlisted,)+)?
        }

        #[allow(dead_code, reason = "a private enum need not use all of these")]
        impl $name {
            $vis const ALL: [Self; [$($word),+].len()] = [$(Self::$variant),+];

            $vis const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)+
                    $($(Self::$unlisted => $unlisted_word,)+)?
                }
            }

            $vis fn from_word(word: &str) -> Option<Self> {
                Self::ALL.into_iter().find(|it| it.as_str() == word)
            }
        }

        impl ::std::fmt::Display for $name {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.write_str(self.as_str())
            }
        }
    };
}

#[cfg(test)]
mod tests {
    words! {
        #[derive(Clone, Copy, Debug, PartialEq)]
        enum Light { Red = "red", DarkGreen = "dark-green", }
        unlisted { Off = "off", }
    }

    #[test]
    fn an_unlisted_variant_is_written_but_not_read() {
        assert_eq!(Light::ALL.map(Light::as_str), ["red", "dark-green"]);
        assert_eq!(Light::Off.to_string(), "off");
        assert_eq!(["dark-green", "off", "Red"].map(Light::from_word), [Some(Light::DarkGreen), None, None]);
    }
}
