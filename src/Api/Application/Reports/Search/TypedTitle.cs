using Procedures.Api.Application.Shared;
using Procedures.Definitions;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>The title of a case as lists print it: the procedure's name, and then the subject.</summary>
internal sealed record TypedTitle(string Procedure, string Subject)
{
    /// <summary>A case's period is printed after a comma, and is not among its searchable words.</summary>
    public string SubjectWithoutPeriod => Subject.Split(',')[0];

    /// <summary>Returns a title for each procedure whose name, in either language, begins the text. The longest name comes first.</summary>
    public static IEnumerable<TypedTitle> Read(string typed, IEnumerable<Definition> procedures)
    {
        var words = WordsOf(string.Concat(typed.Take(SearchText.MaxLength)));
        return from procedure in procedures
            from name in new[] { procedure.Name.Vi, procedure.Name.In(Language.English) }.Distinct()
            let length = WordsOf(name).Length
            where length < words.Length
            where SearchWords.Split(string.Join(' ', words[..length])).SequenceEqual(SearchWords.Split(name))
            orderby length descending
            select new TypedTitle(procedure.Id, string.Join(' ', words[length..]));
    }

    private static string[] WordsOf(string text) =>
        text.Replace(':', ' ').Split(default(char[]), StringSplitOptions.RemoveEmptyEntries);
}
