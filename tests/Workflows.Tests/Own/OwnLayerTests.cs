using System.Text.Json;
using Procedures.Own;
using static Procedures.Workflows.Tests.Own.Office;
using static Procedures.Workflows.Tests.Rules.Shelf;

namespace Procedures.Workflows.Tests.Own;

public sealed class OwnLayerTests
{
    private static readonly JsonElement A = JsonElement.Parse("\"a\""),
        B = JsonElement.Parse("\"b\"");

    private static OwnEntry Entry(int number, string from, JsonElement? content, string? to = null) =>
        new(number, "template", "ballot", Day(from), to is null ? null : Day(to), content);

    private static string? Says(OwnLayer layer, string on) =>
        layer.At("template", "ballot", Day(on))?.Content?.GetString();

    [Fact]
    public void What_the_office_wrote_holds_from_its_day_to_the_next_entry()
    {
        var layer = OwnLayer.Empty.With(Entry(1, "01-03-2026", A), Entry(2, "01-05-2026", B));
        Says(layer, "28-02-2026").ShouldBeNull();
        Says(layer, "01-03-2026").ShouldBe("a");
        Says(layer, "30-04-2026").ShouldBe("a");
        Says(layer, "01-05-2026").ShouldBe("b");
    }

    [Fact]
    public void Of_two_entries_of_one_day_the_later_counts_and_the_first_stays_in_the_history()
    {
        var layer = OwnLayer.Empty.With(Entry(1, "01-03-2026", A)).With(Entry(2, "01-03-2026", B));
        Says(layer, "01-03-2026").ShouldBe("b");
        layer.Entries.Length.ShouldBe(2);
        layer.Standing("template", "ballot").Length.ShouldBe(1);
    }

    [Fact]
    public void An_entry_that_ends_and_one_without_content_give_way_to_what_is_shipped()
    {
        Says(OwnLayer.Empty.With(Entry(1, "01-03-2026", A, "31-03-2026")), "01-04-2026").ShouldBeNull();
        Says(OwnLayer.Empty.With(Entry(1, "01-03-2026", A), Entry(2, "10-03-2026", null)), "10-03-2026").ShouldBeNull();
    }

    [Fact]
    public void After_a_passing_entry_the_one_before_it_holds_again()
    {
        var layer = OwnLayer.Empty.With(Entry(1, "01-01-2026", A), Entry(2, "01-03-2026", B, "31-03-2026"));
        Says(layer, "31-03-2026").ShouldBe("b");
        Says(layer, "01-04-2026").ShouldBe("a");
        Stretch
            .Lay([], layer.Standing("template", "ballot"))
            .Select(one => (one.From, one.To))
            .ShouldBe([
                (Day("01-01-2026"), Day("28-02-2026")),
                (Day("01-03-2026"), Day("31-03-2026")),
                (Day("01-04-2026"), null),
            ]);
    }

    [Fact]
    public void The_history_of_a_thing_lays_its_own_stretch_over_the_shipped_ones()
    {
        Stretch[] shipped = [new(Day("01-01-2020"), null, A), new(Day("01-01-2027"), null, A)];
        var laid = Stretch.Lay([.. shipped], [Entry(1, "01-09-2026", B, "31-12-2026")]);
        laid.Select(one => (one.From, one.To, one.Content.GetString(), one.Entry?.Number))
            .ShouldBe([
                (Day("01-01-2020"), Day("31-08-2026"), "a", null),
                (Day("01-09-2026"), Day("31-12-2026"), "b", 1),
                (Day("01-01-2027"), null, "a", null),
            ]);
    }

    [Fact]
    public void An_upgrade_that_changes_what_the_office_wrote_over_is_listed_until_somebody_has_looked()
    {
        var look = Look(
            "01-10-2026",
            Office.Entry(
                1,
                "vote.cell.admit",
                "01-09-2026",
                Change(Look("01-08-2026"), "vote.cell.admit", "01-09-2026", ("part", 3), ("whole", 4))
            )
        );
        look.Find(Office.Rules, "vote.cell.admit")!.ChangedByBoth(look.Today).ShouldBeFalse();

        var newer = new Shipped(
            new Dictionary<string, string>
            {
                ["rules/votes.json"] = Files
                    .In("rules", ".json")
                    .First(file => file.Name == "votes")
                    .Text.Replace(
                        "Kết nạp: ít nhất 2/3 đảng viên",
                        "Kết nạp: tối thiểu 2/3 đảng viên",
                        StringComparison.Ordinal
                    ),
            }
        );
        var after = OwnThing.Find(Office.Rules, "vote.cell.admit", newer, look.Layer)!;
        after.ChangedByBoth(look.Today).ShouldBeTrue();
        after.On(look.Today)!.Entry!.Number.ShouldBe(1);
        OwnThing
            .Remembered(after.Own(look.Today)!)
            .ShouldHaveSingleItem()
            .Content.GetProperty("vi")
            .GetString()
            .ShouldStartWith("Kết nạp: ít nhất 2/3");

        var kept = look.Layer.With(look.Layer.Entries[0] with { Number = 2, Over = after.ShippedAsJson });
        OwnThing.Find(Office.Rules, "vote.cell.admit", newer, kept)!.ChangedByBoth(look.Today).ShouldBeFalse();
    }
}
