using System.Text.RegularExpressions;

namespace Procedures.Journeys;

/// <summary>A page of docs/tutorials. It sets every label of the screen in bold, and a journey uses exactly those labels.</summary>
internal sealed class Tutorial(string name)
{
    private readonly HashSet<string> labels =
    [
        .. Regex
            .Matches(
                File.ReadAllText(Path.Combine(Repository.Root, "docs", "tutorials", $"{name}.md")),
                @"\*\*(.+?)\*\*"
            )
            .Select(bold => bold.Groups[1].Value),
    ];

    private readonly HashSet<string> used = [];

    public string this[string label]
    {
        get
        {
            labels.ShouldContain(label, $"{name}.md does not name it");
            used.Add(label);
            return label;
        }
    }

    public void ShouldHaveBeenFollowed() => labels.Except(used).ShouldBeEmpty($"{name}.md names them in vain");
}
