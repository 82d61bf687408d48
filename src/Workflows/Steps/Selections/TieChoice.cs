using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>The head settles a tie for the last place and says why. The form asks only while there is a tie.</summary>
internal static class TieChoice
{
    private const string Chosen = "chosen";
    private const string Reason = "reason";

    public static readonly ImmutableArray<Field> Fields =
    [
        new(Chosen, FieldType.MultiChoice, new("Người được chọn khi ngang nhau", "Tie-break selection"))
        {
            IsFedByKind = true,
        },
        new(Reason, FieldType.LongText, new("Lý do chọn", "Reason for the selection")),
    ];

    public static ImmutableArray<Field> AdaptFields(ImmutableArray<Field> form, IEnumerable<Shortlist> lists)
    {
        ImmutableArray<FieldOption> tied =
        [
            .. lists
                .SelectMany(list => list.Tied)
                .Select(contender => new FieldOption(contender.Label, new(contender.Label))),
        ];
        if (tied.IsEmpty)
            return form.RemoveAll(field => field.Id is Chosen or Reason);
        return
        [
            .. form.Select(field =>
                field.Id switch
                {
                    Chosen => field with { Options = tied, Required = true },
                    Reason => field with { Required = true },
                    _ => field,
                }
            ),
        ];
    }

    /// <summary>In the example, the first of the tied contenders are chosen.</summary>
    public static JsonObject Example(IEnumerable<Shortlist> lists)
    {
        JsonNode[] first =
        [
            .. lists
                .SelectMany(list => list.Tied.Take(list.PlacesLeft))
                .Select(contender => JsonValue.Create(contender.Label)),
        ];
        return first.Length == 0 ? [] : new() { [Chosen] = new JsonArray(first), [Reason] = "Mẫu" };
    }

    /// <summary>Who gets a place, the best of each group first.</summary>
    public static List<Contender> Winners(IEnumerable<Shortlist> lists, JsonElement data, Errors errors)
    {
        var ticked = Value.GetValue(data, Chosen).Items.Select(item => item.Print()).ToHashSet();
        var winners = new List<Contender>();
        foreach (var list in lists)
        {
            var chosen = list.Tied.Where(contender => ticked.Contains(contender.Label)).ToArray();
            if (chosen.Length != list.PlacesLeft)
            {
                var names = string.Join("; ", list.Tied.Select(contender => contender.Label));
                errors.Add(
                    Chosen,
                    new(
                        $"Đề nghị chọn đúng {list.PlacesLeft} người trong số: {names}.",
                        $"Choose exactly {list.PlacesLeft} of: {names}."
                    )
                );
            }
            winners.AddRange([.. list.Certain, .. chosen]);
        }
        return winners;
    }
}
