//! Stops the build early on a system that Aegis does not support.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_OS").is_ok_and(|system| system != "linux") {
        println!("cargo::error=Aegis builds and runs only on Linux. Use a virtual machine or a container.");
    }
}
