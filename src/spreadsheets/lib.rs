//! Reads tables as people save them, and writes tables that spreadsheets open safely.
