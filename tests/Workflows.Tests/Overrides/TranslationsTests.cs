using Procedures.Overrides;

namespace Procedures.Workflows.Tests.Overrides;

public sealed class TranslationsTests
{
    private const string Rule = "vote.cell.admit";

    [Theory]
    [InlineData("Admission: at least", "To admit: at least", false)]
    [InlineData("Kết nạp: ít nhất", "Kết nạp: tối thiểu", true)]
    [InlineData("\"whole\": 3", "\"whole\": 5", true)]
    public void An_override_needs_a_review_unless_only_the_English_changed(
        string before,
        string after,
        bool needsReview
    )
    {
        var content = Office.Change(Office.Look("01-08-2026"), Rule, "01-09-2026", ("part", 3), ("whole", 4));
        var context = Office.Look("01-10-2026", Office.Entry(1, Rule, "01-09-2026", content));
        var votes = Office.Files.ReadFolder("rules", ".json").Single(file => file.Name == "votes").Text;
        votes.ShouldContain(before);

        var edited = votes.Replace(before, after, StringComparison.Ordinal);
        var newer = new Shipped(new Dictionary<string, string> { ["rules/votes.json"] = edited });

        OverridableItem
            .Find(Office.Rules, Rule, newer, context.Layer)!
            .HasShippedChangedSinceOverride(context.Today)
            .ShouldBe(needsReview);
    }
}
