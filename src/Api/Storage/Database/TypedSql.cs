using System.Text.RegularExpressions;

namespace Procedures.Api.Storage.Database;

/// <summary>Reads SQL in which each parameter states its type once: "where case_id = $1:case and (step = $2:text or $2 = '')".</summary>
internal static partial class TypedSql
{
    public static string WithoutTypes(string sql) => Typed().Replace(sql, "$$${name}");

    /// <exception cref="ArgumentException">a parameter has no type, or two different ones</exception>
    public static Column[] Parameters(string sql)
    {
        var numbers = Numbered()
            .Matches(sql)
            .Select(match => int.Parse(match.ValueSpan[1..], CultureInfo.InvariantCulture));
        var typed = TypesIn(sql);
        return
        [
            .. Enumerable.Range(1, numbers.DefaultIfEmpty().Max()).Select(number => TypeOf($"{number}", typed, sql)),
        ];
    }

    public static Column Keys(string sql) => TypeOf("keys", TypesIn(sql), sql);

    private static ILookup<string, string> TypesIn(string sql) =>
        Typed().Matches(sql).ToLookup(match => match.Groups["name"].Value, match => match.Groups["type"].Value);

    private static Column TypeOf(string parameter, ILookup<string, string> typed, string sql) =>
        typed[parameter].Distinct().ToArray() switch
        {
            ["case"] => Column.Case,
            ["int"] => Column.Int,
            ["long"] => Column.Long,
            ["text"] => Column.Str,
            ["day"] => Column.Day,
            ["bytes"] => Column.Bytes,
            ["flag"] => Column.Flag,
            _ => throw new ArgumentException($"${parameter} needs one known type: {sql}", nameof(sql)),
        };

    [GeneratedRegex(@"\$(?<name>[0-9]+|keys):(?<type>[a-z]+)")]
    private static partial Regex Typed();

    [GeneratedRegex(@"\$[0-9]+")]
    private static partial Regex Numbered();
}
