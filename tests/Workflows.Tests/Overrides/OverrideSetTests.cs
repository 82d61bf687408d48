using System.Text.Json;
using Procedures.Overrides;
using static Procedures.Workflows.Tests.Overrides.Office;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Overrides;

public sealed class OverrideSetTests
{
    private static readonly JsonElement A = JsonElement.Parse("\"a\""),
        B = JsonElement.Parse("\"b\"");

    private static OverrideEntry Entry(int number, string from, JsonElement? content, string? to = null) =>
        new(number, "template", "ballot", Day(from), to is null ? null : Day(to), content);

    private static string? ContentOn(OverrideSet layer, string on) =>
        layer.Find("template", "ballot", Day(on))?.Content?.GetString();

    [Fact]
    public void An_override_applies_from_its_start_date_until_the_next_one()
    {
        var layer = OverrideSet.Empty.With(Entry(1, "01-03-2026", A), Entry(2, "01-05-2026", B));
        ContentOn(layer, "28-02-2026").ShouldBeNull();
        ContentOn(layer, "01-03-2026").ShouldBe("a");
        ContentOn(layer, "30-04-2026").ShouldBe("a");
        ContentOn(layer, "01-05-2026").ShouldBe("b");
    }

    [Fact]
    public void The_later_of_two_overrides_for_one_date_wins_and_both_stay_in_the_history()
    {
        var layer = OverrideSet.Empty.With(Entry(1, "01-03-2026", A)).With(Entry(2, "01-03-2026", B));
        ContentOn(layer, "01-03-2026").ShouldBe("b");
        layer.Entries.Length.ShouldBe(2);
        layer.CurrentEntriesOf("template", "ballot").Length.ShouldBe(1);
    }

    [Fact]
    public void The_shipped_value_returns_after_an_override_ends_or_is_cleared()
    {
        ContentOn(OverrideSet.Empty.With(Entry(1, "01-03-2026", A, "31-03-2026")), "01-04-2026").ShouldBeNull();
        ContentOn(OverrideSet.Empty.With(Entry(1, "01-03-2026", A), Entry(2, "10-03-2026", null)), "10-03-2026")
            .ShouldBeNull();
    }

    [Fact]
    public void The_previous_override_returns_after_a_temporary_one_ends()
    {
        var layer = OverrideSet.Empty.With(Entry(1, "01-01-2026", A), Entry(2, "01-03-2026", B, "31-03-2026"));
        ContentOn(layer, "31-03-2026").ShouldBe("b");
        ContentOn(layer, "01-04-2026").ShouldBe("a");
        ContentPeriod
            .ApplyOverrides([], layer.CurrentEntriesOf("template", "ballot"))
            .Select(stretch => (stretch.From, stretch.To))
            .ShouldBe([
                (Day("01-01-2026"), Day("28-02-2026")),
                (Day("01-03-2026"), Day("31-03-2026")),
                (Day("01-04-2026"), null),
            ]);
    }

    [Fact]
    public void The_history_shows_an_override_between_the_shipped_periods()
    {
        ContentPeriod[] shipped = [new(Day("01-01-2020"), null, A), new(Day("01-01-2027"), null, A)];
        var laid = ContentPeriod.ApplyOverrides([.. shipped], [Entry(1, "01-09-2026", B, "31-12-2026")]);
        laid.Select(stretch => (stretch.From, stretch.To, stretch.Content.GetString(), stretch.Entry?.Number))
            .ShouldBe([
                (Day("01-01-2020"), Day("31-08-2026"), "a", null),
                (Day("01-09-2026"), Day("31-12-2026"), "b", 1),
                (Day("01-01-2027"), null, "a", null),
            ]);
    }

    [Fact]
    public void An_upgrade_of_an_overridden_value_is_flagged_until_it_is_reviewed()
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
        look.Find(Office.Rules, "vote.cell.admit")!.HasShippedChangedSinceOverride(look.Today).ShouldBeFalse();

        var newer = new Shipped(
            new Dictionary<string, string>
            {
                ["rules/votes.json"] = Files
                    .ReadFolder("rules", ".json")
                    .First(file => file.Name == "votes")
                    .Text.Replace(
                        "Kết nạp: ít nhất 2/3 đảng viên",
                        "Kết nạp: tối thiểu 2/3 đảng viên",
                        StringComparison.Ordinal
                    ),
            }
        );
        var after = OverridableItem.Find(Office.Rules, "vote.cell.admit", newer, look.Layer)!;
        after.HasShippedChangedSinceOverride(look.Today).ShouldBeTrue();
        after.On(look.Today)!.Entry!.Number.ShouldBe(1);
        OverridableItem
            .ReadShippedAtEntry(after.FindActiveOverride(look.Today)!)
            .Select(version => version.Content.GetProperty("vi").GetString())
            .Distinct() // the versions before, under and after 06-HD/TW, 3.6b say the same
            .ShouldHaveSingleItem()
            .ShouldStartWith("Kết nạp: ít nhất 2/3");

        var kept = look.Layer.With(look.Layer.Entries[0] with { Number = 2, Over = after.ShippedAsJson });
        OverridableItem
            .Find(Office.Rules, "vote.cell.admit", newer, kept)!
            .HasShippedChangedSinceOverride(look.Today)
            .ShouldBeFalse();
    }
}
