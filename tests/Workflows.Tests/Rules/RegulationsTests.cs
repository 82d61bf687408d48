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

        var found = Known.Replacing(basis, Day(on));

        (found?.AsBasis(null).ToString()).ShouldBe(replacing);
    }
}
