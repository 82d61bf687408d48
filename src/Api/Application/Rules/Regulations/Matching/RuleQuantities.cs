using System.Text.RegularExpressions;
using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Deadlines;
using Procedures.Rules;

namespace Procedures.Api.Application.Rules.Regulations.Matching;

/// <summary>Translates between rule values and the quantities of a text.</summary>
public static class RuleQuantities
{
    private static readonly (DeadlineUnit Rule, QuantityUnit Text)[] TimeUnits =
    [
        (DeadlineUnit.WorkingDays, QuantityUnit.WorkingDays),
        (DeadlineUnit.Days, QuantityUnit.Days),
        (DeadlineUnit.Months, QuantityUnit.Months),
        (DeadlineUnit.Years, QuantityUnit.Years),
    ];

    /// <summary>Null if the value is not a single number.</summary>
    public static Quantity? Read(RuleValue value) =>
        value.Content switch
        {
            // a text does not write "0 days"
            DurationRule { Duration.Amount: 0 } => null,
            DurationRule rule => Read(rule.Duration),
            ExtensionRule rule => Read(rule.AtMost),
            ThresholdRule { Threshold: var share } => new(QuantityUnit.Share, share.Part, share.Whole, share.Strict),
            CapRule rule => new(QuantityUnit.Share, rule.Part, rule.Whole),
            CountRule rule => ReadCount(rule.Count, $"{value.ShortVi}. {value.Vi}"),
            _ => null,
        };

    /// <summary>Puts a text's quantity into the filled form of a rule.</summary>
    /// <returns>false if the rule cannot hold such a quantity</returns>
    public static bool TrySet(JsonObject form, RuleValue value, Quantity stated)
    {
        if (Read(value) is not { } current || !(current.HasSameScale(stated) || (current.IsTime && stated.IsTime)))
            return false;
        var wanted = stated.ConvertToUnitOf(current);
        if (value.Content is CountRule rule)
        {
            // an age is stored in months
            form["count"] = wanted.Amount * (rule.Count / current.Amount);
            return (wanted.Unit, wanted.Whole) == (current.Unit, current.Whole);
        }
        if (wanted.IsTime)
        {
            form["amount"] = wanted.Amount;
            form["unit"] = JsonSerializer.SerializeToNode(Array.Find(TimeUnits, unit => unit.Text == wanted.Unit).Rule);
            return true;
        }
        var divisor = (int)System.Numerics.BigInteger.GreatestCommonDivisor(wanted.Amount, wanted.Whole);
        (form["part"], form["whole"]) = (wanted.Amount / divisor, wanted.Whole / divisor);
        if (value.Content is ThresholdRule && wanted.IsStrict is { } isStrict)
            form["comparator"] = isStrict ? "more-than" : "at-least";
        return true;
    }

    /// <summary>
    /// Rewrites a rule's texts where they give its value twice or in another unit: "Đủ 18 tuổi: ít nhất 216 tháng".
    /// The form itself rewrites the others.
    /// </summary>
    public static void Reword(JsonObject form, RuleValue value, Quantity stated)
    {
        var current = Read(value)!;
        var places = PlacesIn(value.Vi);
        var isPlain = places is [var only] && only.Quantity.Figure == current.Figure && value.ShortVi is null;
        if (isPlain || places is [])
            return;
        form["sentence"] = Rewrite(value.Vi);
        form["short"] = value.ShortVi is null ? null : Rewrite(value.ShortVi);
        form["sentenceEn"] = places.Aggregate(value.En, (english, place) =>
            Regex.Replace(
                english,
                $@"\b{place.Quantity.Figure}(?![0-9/])",
                stated.ConvertToUnitOf(place.Quantity).Figure
            )
        );

        StatedQuantity[] PlacesIn(string sentence) =>
            [.. QuantityReader.Read(sentence).Where(place => place.Quantity.IsEquivalentTo(current))];

        string Rewrite(string sentence)
        {
            foreach (var place in PlacesIn(sentence).Reverse())
            {
                var wanted = stated.ConvertToUnitOf(place.Quantity) with { IsStrict = null };
                sentence = sentence[..place.Start] + wanted.Words.Vi + sentence[place.End..];
            }
            return sentence;
        }
    }

    private static Quantity Read(Duration duration) =>
        new(Array.Find(TimeUnits, unit => unit.Rule == duration.Unit).Text, Math.Abs(duration.Amount));

    /// <summary>A count has no unit, so the unit is read from the rule's text.</summary>
    private static Quantity? ReadCount(int count, string ruleText) =>
        QuantityReader
            .Read(ruleText)
            .Select(stated => stated.Quantity)
            .FirstOrDefault(quantity =>
                (quantity.Amount == count && quantity.Whole is 1 or Quantity.Percent) || quantity.InMonths == count
            );
}
