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
# An English page needs no accented letters, so Inter has them in a file of their own.
# static/style/fonts.css repeats these ranges.
ACCENTED = [*range(0xC0, 0xD7), *range(0xD8, 0xF7), *range(0xF8, 0x180)]
BASIC = [*ASCII, *range(0xA0, 0xC0), *map(ord, "×÷" + SIGNS)]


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


def write(source: str, weight: int, characters: list[int], target: Path) -> None:
    font, axes = TTFont(source), {"wght": weight}
    if any(axis.axisTag == "opsz" for axis in font["fvar"].axes):
        axes["opsz"] = 14
        use_tabular_digits(font)
    # Without ligatures, `!=` in a program stays two characters.
    cutter = subset.Subsetter(subset.Options(layout_features=["kern"], hinting=False))
    cutter.populate(unicodes=characters)
    cutter.subset(font)
    font = instantiateVariableFont(font, axes)
    font.save(target)
    if ASCII[0] in characters:
        advances = [font["hmtx"][font.getBestCmap()[code]][0] for code in ASCII]
        print(target.name, [math.ceil(1000 * own / font["head"].unitsPerEm) for own in advances])


if __name__ == "__main__":
    inter, mono, folder = sys.argv[1:]
    for weight in (400, 600):
        write(inter, weight, BASIC, Path(folder, f"inter-{weight}.woff2"))
        write(inter, weight, ACCENTED, Path(folder, f"inter-accented-{weight}.woff2"))
        write(mono, weight, BASIC + ACCENTED, Path(folder, f"jetbrains-mono-{weight}.woff2"))
