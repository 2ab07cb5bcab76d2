// The main tests in Chromium. Each engine has a file of its own, so that Node runs the engines in parallel.

import { DRIVER_TESTS } from "./engines/driver_tests.mjs";
import { MAIN_TESTS } from "./engines/main_tests.mjs";
import { inEngine } from "./engines/suite.mjs";
import { chromium } from "./engines/chromium.mjs";

inEngine(chromium, { ...DRIVER_TESTS, ...MAIN_TESTS });
