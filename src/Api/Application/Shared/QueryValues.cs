using System.Diagnostics.CodeAnalysis;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Shared;

/// <summary>
/// Checks the parameters of lists, figures and exports. A missing or empty one is null, and may get a default.
/// A wrong one throws <see cref="RefusedQueryException"/>, because a default would return data that the caller did not
/// ask for.
/// </summary>
public static class QueryValues
{
    private const int FirstYear = 1901;
    private const int LastYear = 9998;

    /// <summary>A refusal lists the possible values if they are no more than this.</summary>
    private const int MaxListed = 20;

    public static string? OneOf(string name, string? value, params IEnumerable<string> allowed)
    {
        if (string.IsNullOrEmpty(value))
            return null;
        string[] values = [.. allowed];
        if (!values.Contains(value))
            Refuse(name, values.Length > MaxListed ? null : string.Join(", ", values));
        return value;
    }

    public static T? OneOf<T>(string name, string? value)
        where T : struct, Enum =>
        EnumIds.ParseOrNull<T>(OneOf(name, value, Enum.GetValues<T>().Select(member => member.ToId())));

    public static int Year(int? year, DateOnly today)
    {
        if (year is < FirstYear or > LastYear)
            Refuse("year", $"{FirstYear}–{LastYear}");
        return year ?? today.Year;
    }

    /// <summary>It does not check who may see the organisation.</summary>
    public static OrganisationId? Organisation(string name, int? id, OrganisationDirectory directory)
    {
        if (id is not { } number)
            return null;
        if (directory.Find(new(number)) is null)
            Refuse(name);
        return new OrganisationId(number);
    }

    /// <summary>
    /// Only administrators may see a procedure that is switched off, so by default it is refused like an unknown one.
    /// </summary>
    public static string? Procedure(string? id, DefinitionCatalogue definitions, bool evenIfOff = false)
    {
        if (string.IsNullOrEmpty(id))
            return null;
        if (definitions.AllOf(id) is [] || (definitions.IsOff(id) && !evenIfOff))
            Refuse("procedure");
        return id;
    }

    [DoesNotReturn]
    public static void Refuse(string name, string? allowed = null) =>
        throw RefusedQueryException.WrongValue(name, allowed);
}
