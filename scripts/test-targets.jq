# Reads `cargo metadata`, and prints the options that select the tests of the crate $crate.
.packages[]
| select(.name == $crate or .name == "aegis-\($crate)")
| .name as $package
| .targets[]
| select(.test)
| "--package=\($package)", if .kind == ["lib"] then "--lib" else "--\(.kind[0])=\(.name)" end
