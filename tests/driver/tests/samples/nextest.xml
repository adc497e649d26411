<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="nextest-run" tests="4" skipped="1" failures="1" errors="0" time="0.049">
    <testsuite name="dep" tests="4" skipped="1" errors="0" failures="1">
        <testcase name="ignored" classname="dep" time="0.000">
            <skipped message="Skipped: test does not match the run-ignored option"/>
        </testcase>
        <testcase name="breaks" classname="dep" time="0.024">
            <failure message="thread &apos;breaks&apos; (21829) panicked at dep/src/lib.rs:4:21" type="test failure with exit code 101">thread &apos;breaks&apos; (21829) panicked at dep/src/lib.rs:4:21:
x
note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace</failure>
            <system-out>
running 1 test
test breaks ... FAILED

failures:

failures:
    breaks

test result: FAILED. 0 passed; 1 failed; 0 ignored; 0 measured; 4 filtered out; finished in 0.00s

</system-out>
            <system-err>
thread &apos;breaks&apos; (21829) panicked at dep/src/lib.rs:4:21:
x
note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace
</system-err>
        </testcase>
        <testcase name="passes" classname="dep" time="0.027">
            <system-out>
running 1 test
fine
test passes ... ok

test result: ok. 1 passed; 0 failed; 0 ignored; 0 measured; 4 filtered out; finished in 0.00s

</system-out>
            <system-err></system-err>
        </testcase>
        <testcase name="skips" classname="dep" time="0.013">
            <system-out>
running 1 test
skipped: CENTRALITA_DATA is not set
test skips ... ok

test result: ok. 1 passed; 0 failed; 0 ignored; 0 measured; 4 filtered out; finished in 0.00s

</system-out>
            <system-err>skipped: no protoc is installed
</system-err>
        </testcase>
    </testsuite>
</testsuites>
