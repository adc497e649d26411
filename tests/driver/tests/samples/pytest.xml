<?xml version="1.0" encoding="utf-8"?><testsuites name="pytest tests"><testsuite name="pytest" errors="1" failures="0" skipped="2" tests="4" time="0.108">
<testcase classname="test_x" name="test_passes" time="0.001" />
<testcase classname="test_x" name="test_chart[1]" time="0.004"><skipped type="pytest.skip" message="helm is not installed">test_x.py:3: helm is not installed</skipped></testcase>
<testcase classname="test_x" name="test_chart[2]" time="0.000"><skipped type="pytest.skip" message="helm is not installed">test_x.py:3: helm is not installed</skipped></testcase>
<testcase classname="test_x" name="test_image" time="0.000"><error message="failed on setup with &quot;OSError: no image&quot;">E   OSError: no image</error></testcase></testsuite></testsuites>
