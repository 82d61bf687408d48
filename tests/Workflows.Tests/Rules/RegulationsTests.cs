using Procedures.Overrides;
using Procedures.Rules;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Rules;

public sealed class RegulationsTests
{
    private static readonly Regulations Known = Regulations.Load([
        """
        { "Mẫu": [
          { "type": "Quy định", "number": "01-QĐ", "date": "2020-01-01", "issuer": "A" },
          { "type": "Quy định", "number": "02-QĐ", "date": "2022-01-01", "issuer": "A", "from": "2022-07-01" },
          { "type": "Quy định", "number": "01-QĐ", "date": "2024-01-01", "issuer": "A" }
        ] }
        """,
    ]);
    private static readonly Generation First = new("Quy định", "01-QĐ", Day("01-01-2020"), "A", null);
    private static readonly Generation Second = new("Quy định", "02-QĐ", Day("01-01-2022"), "A", null);
    private static readonly Generation Uploaded = new("Quy định", "50-QĐ", Day("01-01-2023"), "A", Day("01-02-2023"));

    [Theory]
    [InlineData("01-QĐ", "01-01-2020", "30-06-2022", null)] // the next text is dated, but not in force
    [InlineData("01-QĐ", "01-01-2020", "01-07-2022", "02-QĐ, 1-1-2022")]
    [InlineData("01-QĐ", "01-01-2020", "01-01-2025", "01-QĐ, 1-1-2024")] // a number comes back in another year
    [InlineData("01-QĐ", "01-01-2024", "01-01-2025", null)]
    [InlineData("01-QĐ", "01-01-2024", "01-01-2023", null)] // an older text replaces nothing
    [InlineData("09-QĐ", "01-01-2020", "01-01-2025", null)]
    public void Only_a_later_regulation_in_force_replaces_a_legal_basis(
        string number,
        string date,
        string on,
        string? replacing
    )
    {
        var basis = new LegalBasis("Quy định", "A", number, Day(date), null, null);

        var found = Known.FindReplacement(basis, Day(on));

        (found?.AsBasis(null).ToString()).ShouldBe(replacing);
    }

    [Theory]
    [InlineData("31-01-2023", "02-QĐ")]
    [InlineData("01-02-2023", "50-QĐ")]
    [InlineData("01-01-2024", "01-QĐ")]
    public void The_offices_edition_is_in_force_from_its_first_day_until_a_later_one(string day, string number) =>
        InForce(First, day, ("a", new(Uploaded, Second))).ShouldBe(number);

    [Fact]
    public void The_office_can_replace_a_text_that_is_not_listed()
    {
        var unlisted = Second with { Number = "09-HD" };

        InForce(unlisted, "01-02-2023", ("a", new(Uploaded, unlisted))).ShouldBe("50-QĐ");
    }

    [Fact]
    public void The_offices_first_day_of_a_listed_edition_counts() =>
        InForce(First, "01-03-2022", ("a", new(Second with { From = Day("01-03-2022") }, null))).ShouldBe("02-QĐ");

    [Fact]
    public void A_corrected_number_is_cited_in_place_of_the_wrong_one() =>
        InForce(
                Uploaded,
                "01-02-2023",
                ("a", new(Uploaded, Second)),
                ("a", new(Uploaded with { Number = "51-QĐ" }, Second))
            )
            .ShouldBe("51-QĐ");

    [Fact]
    public void A_withdrawn_edition_replaces_nothing() =>
        InForce(First, "01-02-2023", ("a", new(Uploaded, Second)), ("a", null)).ShouldBe("02-QĐ");

    [Fact]
    public void A_withdrawn_edition_still_leads_to_its_successor()
    {
        var next = new Generation("Quy định", "60-QĐ", Day("01-06-2023"), "A", null);

        InForce(First, "01-06-2023", ("a", new(Uploaded, Second)), ("b", new(next, Uploaded)), ("a", null))
            .ShouldBe("60-QĐ");
    }

    private static string? InForce(Generation cited, string day, params (string Key, UploadedEdition? Said)[] entered)
    {
        var entries = entered.Select(
            (entry, index) =>
                new OverrideEntry(index + 1, UploadedEdition.Kind, entry.Key, default, null, entry.Said?.ToJson())
        );
        return Known.WithOverrides(OverrideSet.Empty.With(entries)).FindInForce(cited.IsSameAs, Day(day))?.Number;
    }
}
