using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Running;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// Handles the files that come with a form. Each is stored at once and its id is put into the field, so that a refused form keeps its
/// files.
/// </summary>
internal sealed class Uploads(FileCommands files)
{
    /// <summary>Stores files that belong to no workflow field.</summary>
    /// <returns>the ids of the stored files, and the errors of the refused ones</returns>
    public async Task<(IReadOnlyList<string> Ids, FormErrors? Errors)> AddAsync(
        IReadOnlyList<IFormFile> chosen,
        Viewer viewer,
        Language language
    )
    {
        var ids = new List<string>();
        var errors = FormErrors.None;
        foreach (var file in chosen.Where(file => file.Length > 0))
        {
            var stored = await SaveAsync(file, viewer);
            if (!stored.IsRefused)
                ids.Add(stored.Value.Id);
            else
                errors = errors.With(file.Name, $"{file.FileName}: {stored.Refusal.Sentence.In(language)}");
        }
        return (ids, errors.Any ? errors : null);
    }

    /// <summary>The names of a case's files, by file id.</summary>
    public Task<IReadOnlyDictionary<string, string>> NamesAsync(CaseId @case) => files.NamesAsync(@case);

    private async Task<Result<StoredFile>> SaveAsync(IFormFile file, Viewer viewer)
    {
        await using var content = file.OpenReadStream();
        return await files.SaveAsync(viewer, content, file.FileName);
    }

    public async Task<(JsonElement Data, FormErrors? Errors)> AddAsync(
        JsonElement data,
        IReadOnlyList<FieldView> fields,
        IFormCollection form,
        Viewer viewer,
        Language language
    )
    {
        var errors = new Dictionary<string, IReadOnlyList<string>>();
        foreach (
            var file in form.Files.Where(file =>
                file.Length > 0 && file.Name.StartsWith("upload.", StringComparison.Ordinal)
            )
        )
        {
            var path = file.Name["upload.".Length..];
            if (!fields.Any(field => path == field.Id || path.StartsWith($"{field.Id}[", StringComparison.Ordinal)))
                continue;
            var stored = await SaveAsync(file, viewer);
            if (stored.IsRefused)
                errors[path] = [stored.Refusal.Sentence.In(language)];
            else
                data = FormEdits.Append(data, path, JsonValue.Create(stored.Value.Id));
        }
        return (data, errors.Count > 0 ? new FormErrors("", errors) : null);
    }
}
