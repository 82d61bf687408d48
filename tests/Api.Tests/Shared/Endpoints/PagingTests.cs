using System.Text;
using System.Text.Json;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>Lists go on where they stopped, whatever was done meanwhile.</summary>
[Trait("group", "slow")]
public sealed class PagingTests(AHost host) : IClassFixture<AHost>
{
    [Theory]
    [InlineData("/api/members", "id", "update persons set search = 'a' where id = $1")]
    [InlineData("/api/members", "id", "update persons set state = 'expelled' where id = $1")]
    [InlineData("/api/users", "person", "delete from accounts where person = $1")]
    [InlineData("/api/posts", "person", "update positions set valid_to = '2020-01-01' where person = $1")]
    public async Task Nothing_is_skipped_or_doubled_when_the_last_row_of_a_page_goes(
        string address,
        string key,
        string change
    )
    {
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        var (first, next) = await PageAsync(null);
        var last = first.Last(row => row.GetProperty(key).ValueKind == JsonValueKind.Number);
        await host
            .Factory.Services.GetRequiredService<IStore>()
            .WriteAsync([
                new Statement(change, Column.Int).With(last.GetProperty(key).GetInt32()),
                ReferenceDataCache.IncrementVersion.With(),
            ]);

        var seen = first.Concat(await RestAsync(next.ShouldNotBeNull("there is a second page"))).Select(Name).ToArray();

        seen.ShouldBeUnique();
        (await RestAsync(null)).Select(Name).Except(seen).ShouldBeEmpty();

        async Task<(JsonElement[] Rows, string? Next)> PageAsync(string? cursor)
        {
            var page = await administrator
                .GetAsync(cursor is null ? address : $"{address}?cursor={cursor}")
                .JsonAsync();
            return (page.Items(), page.Text("next"));
        }

        async Task<List<JsonElement>> RestAsync(string? cursor)
        {
            var rows = new List<JsonElement>();
            do
            {
                (var more, cursor) = await PageAsync(cursor);
                rows.AddRange(more);
            } while (cursor is not null);
            return rows;
        }

        // a post is one row, whoever holds it
        string Name(JsonElement row) =>
            address == "/api/posts"
                ? $"{row.GetProperty("organisation").GetProperty("id")} {row.Text("role")} {row.GetProperty(key)}"
                : row.GetProperty(key).ToString();
    }

    [Fact]
    public async Task An_outdated_or_invalid_cursor_causes_no_error()
    {
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        var document = await host.Anonymous.GetAsync("/openapi/v1.json").JsonAsync();
        var lists = document
            .GetProperty("paths")
            .EnumerateObject()
            .Where(path =>
                path.Value.TryGetProperty("get", out var get)
                && get.TryGetProperty("parameters", out var parameters)
                && parameters
                    .EnumerateArray()
                    .Any(parameter => parameter.TryGetProperty("name", out var name) && name.GetString() == "cursor")
            )
            .Select(path => path.Name.Replace("{number}", "1", StringComparison.Ordinal))
            .ToArray();
        lists.Length.ShouldBeGreaterThan(8);
        string[] pages =
        [
            "/work",
            "/cases",
            "/cases?due=any",
            "/members",
            "/administration/begin",
            "/administration/posts?state=enabled",
            "/organisations/1",
            "/administration/posts",
            "/administration/outbox",
            "/administration/protocol",
            "/administration/anchors",
        ];
        // cursors of earlier releases, truncated or invented ones, one with a NUL, and invalid numbers
        string[] cursors =
        [
            "17",
            "0",
            "-1",
            "99999999999999999999",
            "x",
            "a b%",
            OldCursor("17"),
            OldCursor("5", "17"),
            OldCursor("99999999999999999999", "x"),
            OldCursor("638000000000", "a\0b"),
            OldCursor("3", "cell-secretary", "17"),
            OldCursor("\ud800", "1", "2"),
            OldCursor("1", "2", "3", "4"),
            new('A', 5000),
        ];
        var browser = await PortalSession.SignInAsync(host, host.UserWith("administrator"));
        foreach (var cursor in cursors.Select(Uri.EscapeDataString))
        {
            foreach (var list in lists)
                (
                    (int)(await administrator.GetAsync($"{list}?cursor={cursor}&procedure=admission")).StatusCode
                ).ShouldBeOneOf([200, 404, 422], $"{list} {cursor}");
            foreach (var page in pages)
                (
                    (int)
                        (
                            await browser.Client.GetAsync($"{page}{(page.Contains('?') ? '&' : '?')}cursor={cursor}")
                        ).StatusCode
                ).ShouldBeOneOf([200, 422], $"{page} {cursor}");
        }

        static string OldCursor(params string[] parts) =>
            System.Buffers.Text.Base64Url.EncodeToString(
                Encoding.UTF8.GetBytes(string.Concat(parts.Select(part => part + "\n")))
            );
    }
}
