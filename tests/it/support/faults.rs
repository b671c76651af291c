//! Faults that tests cause in the disks and networks of real nodes.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use tempfile::TempDir;

use crate::support::cluster::Cluster;

/// Replaces the functions that use a file or look up a name. `127-0-0-1.test` is the name of 127.0.0.1.
/// Files in the folder `DISK_FAULTS` select the faults.
const SHIM: &str = r#"
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
static int has(const char *fault) {
    char path[4096];
    snprintf(path, sizeof path, "%s/%s", getenv("DISK_FAULTS"), fault);
    return access(path, F_OK) == 0;
}
static int call(const char *name, int fd) {
    while (has("Stalls")) usleep(20000);
    if (has("IsSlow")) usleep(170000);
    if (has("Fails")) { errno = EIO; return -1; }
    return ((int (*)(int))dlsym(RTLD_NEXT, name))(fd);
}
int fdatasync(int fd) { return call("fdatasync", fd); }
int fsync(int fd) { return call("fsync", fd); }
static int is_named(int fd, const char *name) {
    char link[64], path[4096] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    return readlink(link, path, sizeof path - 1) > 0 && strstr(path, name);
}
ssize_t write(int fd, const void *bytes, size_t count) {
    static ssize_t (*next)(int, const void *, size_t);
    if (!next) next = dlsym(RTLD_NEXT, "write");
    if (count > 8 && is_named(fd, "MANIFEST") && has("ManifestIsFull")) { errno = ENOSPC; return -1; }
    if (count > 16 && is_named(fd, ".saving")) {
        while (has("SnapshotsStall")) usleep(20000);
        if (has("SnapshotsCrawl")) { usleep(100000); count = 16; }
    }
    return next(fd, bytes, count);
}
static void use_file(const char *path) {
    if (path && strstr(path, "/c/") && !strstr(path, "/store")) while (has("OtherFilesStall")) usleep(20000);
}
int open64(const char *path, int flags, int mode) {
    use_file(path);
    return ((int (*)(const char *, int, int))dlsym(RTLD_NEXT, "open64"))(path, flags, mode);
}
int statx(int dir, const char *path, int flags, unsigned mask, void *found) {
    use_file(path);
    return ((int (*)(int, const char *, int, unsigned, void *))dlsym(RTLD_NEXT, "statx"))(dir, path, flags, mask, found);
}
void *opendir(const char *path) {
    use_file(path);
    return ((void *(*)(const char *))dlsym(RTLD_NEXT, "opendir"))(path);
}
int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **found) {
    int a, b, c, d;
    char address[64];
    while (has("NamesStall")) usleep(20000);
    if (has("NamesAreSlow")) sleep(3);
    if (sscanf(name, "%d-%d-%d-%d.test", &a, &b, &c, &d) != 4) return EAI_NONAME;
    snprintf(address, sizeof address, "%d.%d.%d.%d", a, b, c, d);
    return ((__typeof__(getaddrinfo) *)dlsym(RTLD_NEXT, "getaddrinfo"))(address, service, hints, found);
}
"#;

#[derive(Clone, Copy, Debug)]
pub enum SyncFault {
    Fails,
    /// A sync does not return until the fault ends.
    Stalls,
    IsSlow,
    /// Snapshot files grow by 160 bytes a second. Other files are not affected.
    SnapshotsCrawl,
    /// Snapshot files do not grow until the fault ends.
    SnapshotsStall,
    ManifestIsFull,
    /// No file outside of the data folder can be opened or examined.
    OtherFilesStall,
    NamesStall,
    NamesAreSlow,
}

/// A disk whose syncs a test can disturb, for the processes that use it.
pub struct FaultyDisk(TempDir);

impl FaultyDisk {
    pub fn new() -> Self {
        let dir = TempDir::new().unwrap();
        fs::write(dir.path().join("shim.c"), SHIM).unwrap();
        let built = Command::new("cc")
            .args(["-shared", "-fPIC", "-o", "shim.so", "shim.c", "-ldl"])
            .current_dir(dir.path())
            .status();
        assert!(built.unwrap().success());
        Self(dir)
    }

    /// Makes a command use this disk.
    pub fn attach(&self, command: &mut Command) {
        preload(command, &self.0.path().join("shim.so"));
        command.env("DISK_FAULTS", self.0.path());
    }

    pub fn begin(&self, fault: SyncFault) {
        fs::write(self.flag(fault), "").unwrap();
    }

    pub fn end(&self, fault: SyncFault) {
        fs::remove_file(self.flag(fault)).unwrap();
    }

    fn flag(&self, fault: SyncFault) -> PathBuf {
        self.0.path().join(format!("{fault:?}"))
    }
}

/// Adds a library to those that a command loads first.
pub fn preload(command: &mut Command, library: &Path) {
    let before = command.get_envs().find(|(name, _)| *name == "LD_PRELOAD");
    let mut libraries = before.and_then(|(_, value)| value).unwrap_or_default().to_owned();
    libraries.push(" ");
    libraries.push(library);
    command.env("LD_PRELOAD", libraries);
}

/// Writes a script that runs the binary with a prefix such as `prlimit --nofile=9`, for [`Cluster::start_binary`].
pub fn wrapped_binary(cluster: &Cluster, node: u64, prefix: &str) -> PathBuf {
    let script = cluster.dir.path().join(format!("start-{node}"));
    let text = format!("#!/bin/sh\nexec {prefix} {} \"$@\"\n", crate::support::cluster::bin());
    // A file that this process has written cannot be run while a child of another test still holds it open.
    let written =
        Command::new("sh").args(["-c", r#"printf %s "$1" >"$0" && chmod +x "$0""#]).arg(&script).arg(text).status();
    assert!(written.unwrap().success());
    script
}

/// Cuts a node off from its peers, while clients still reach it. The firewall rules identify the packets of the node's
/// process by its group.
pub struct Partition {
    rules: Vec<Vec<String>>,
}

impl Partition {
    pub fn around(cluster: &Cluster, node: u64) -> Self {
        let (ip, group) = (cluster.ip(node).to_string(), cluster.group(node).to_string());
        let rules = [
            format!("INPUT -d {ip} -p tcp --dport 8004 -j DROP"),
            format!("OUTPUT -m owner --gid-owner {group} -p tcp --dport 8004 -j DROP"),
        ];
        let rules = rules.iter().map(|rule| rule.split(' ').map(str::to_owned).collect()).collect();
        let partition = Self { rules };
        partition.apply("-I");
        partition
    }

    fn apply(&self, action: &str) {
        for rule in &self.rules {
            let status = Command::new("iptables").args(["-w", action]).args(rule).status();
            assert!(status.unwrap().success());
        }
    }
}

impl Drop for Partition {
    fn drop(&mut self) {
        self.apply("-D");
    }
}
