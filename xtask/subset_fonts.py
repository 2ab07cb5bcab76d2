"""Cuts the site's fonts down, and prints the advances for src/diagram/text_width.rs.

    pip install fonttools brotli
    python3 xtask/subset_fonts.py INTER JETBRAINS_MONO static/fonts

The inputs are variable fonts from npm: variable/InterVariable.woff2 of inter-ui 4.1.1, and
files/jetbrains-mono-latin-wght-normal.woff2 of @fontsource-variable/jetbrains-mono 5.3.1.
"""

import math
import sys
from pathlib import Path

from fontTools import subset
from fontTools.ttLib import TTFont
from fontTools.varLib.instancer import instantiateVariableFont

ASCII = range(0x20, 0x7F)
SIGNS = "‘’‚“”„…−–—→←↑↓≥≤≠≈✓›‹€•\u202f"
CHARACTERS = [*ASCII, *range(0xA0, 0x180), *map(ord, SIGNS)]


def use_tabular_digits(font: TTFont) -> None:
    """A countdown must not wobble. The feature `tnum` would widen hyphens and colons too."""
    table = font["GSUB"].table
    feature = next(own for own in table.FeatureList.FeatureRecord if own.FeatureTag == "tnum")
    tabular = {}
    for index in feature.Feature.LookupListIndex:
        for part in table.LookupList.Lookup[index].SubTable:
            tabular.update(getattr(part, "ExtSubTable", part).mapping)
    digits = {code: tabular[font.getBestCmap()[code]] for code in map(ord, "0123456789")}
    for part in font["cmap"].tables:
        part.cmap.update(digits)


def write(source: str, weight: int, target: Path) -> None:
    font, axes = TTFont(source), {"wght": weight}
    if any(axis.axisTag == "opsz" for axis in font["fvar"].axes):
        axes["opsz"] = 14
        use_tabular_digits(font)
    # Without ligatures, `!=` in a program stays two characters.
    cutter = subset.Subsetter(subset.Options(layout_features=["kern"], hinting=False))
    cutter.populate(unicodes=CHARACTERS)
    cutter.subset(font)
    font = instantiateVariableFont(font, axes)
    font.save(target)
    advances = [font["hmtx"][font.getBestCmap()[code]][0] for code in ASCII]
    print(target.name, [math.ceil(1000 * own / font["head"].unitsPerEm) for own in advances])


if __name__ == "__main__":
    inter, mono, folder = sys.argv[1:]
    for name, source in [("inter", inter), ("jetbrains-mono", mono)]:
        for weight in (400, 600):
            write(source, weight, Path(folder, f"{name}-{weight}.woff2"))
