//! The work of operators, and faults of disks, clocks and networks.

mod autopilot;
mod clocks;
mod disasters;
mod disk;
mod doctor;
mod emergencies;
mod erasures;
mod everything;
mod exports;
mod guide;
mod help;
mod life;
mod observed;
mod outputs;
mod outside;
mod own_keys;
mod partitions;
mod proxy;
mod recovery;
mod remedies;
mod restored_rules;
mod restored_settings;
mod restores;
mod traces;
mod upgrade;
mod zones;
