// The main tests in Firefox. Each engine has a file of its own, so that Node runs the engines in parallel.

import { DRIVER_TESTS } from "./engines/driver_tests.mjs";
import { MAIN_TESTS } from "./engines/main_tests.mjs";
import { REACH_TESTS } from "./engines/reach_tests.mjs";
import { everyOther, inEngine } from "./engines/suite.mjs";
import { firefox } from "./engines/firefox.mjs";

inEngine(firefox, { ...DRIVER_TESTS, ...everyOther({ ...MAIN_TESTS, ...REACH_TESTS }, 0) });
