using System.Text.RegularExpressions;
using Procedures.Definitions;
using Procedures.Tests;

namespace Procedures.Api.Tests.Secrecy;

public sealed partial class NeedToKnowTests
{
    [Fact]
    public void A_stricter_class_that_is_added_is_closed_from_its_first_day()
    {
        ((Confidentiality)((int)Confidentiality.C + 1)).IsNeedToKnow().ShouldBeTrue();
        Confidentiality.B.IsNeedToKnow().ShouldBeFalse();
    }

    [Fact]
    public void Nobody_compares_classes_himself()
    {
        var sources = Directory
            .EnumerateFiles(Path.Combine(Repository.Root, "src"), "*.*", SearchOption.AllDirectories)
            .Where(file =>
                file.EndsWith(".cs", StringComparison.Ordinal) || file.EndsWith(".razor", StringComparison.Ordinal)
            )
            .Where(file =>
                !file.Contains("/obj/", StringComparison.Ordinal)
                && !file.Contains("/node_modules/", StringComparison.Ordinal)
                && !file.Contains("/Migrations/", StringComparison.Ordinal)
                && !file.EndsWith("/NeedToKnow.cs", StringComparison.Ordinal)
            );
        sources
            .Where(file => OfItsOwn().IsMatch(File.ReadAllText(file)))
            .Select(file => Path.GetRelativePath(Repository.Root, file))
            .ShouldBeEmpty("Ask IsNeedToKnow(), or hold a column against NeedToKnow.From.");
    }

    [GeneratedRegex(@"Confidentiality\.C\b|\bclass\s*(?:<=?|>=?|=|<>)\s*\d")]
    private static partial Regex OfItsOwn();
}
