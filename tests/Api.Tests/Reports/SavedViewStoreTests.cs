using Procedures.Api.Storage.Reports;
using Procedures.Api.Tests.Database;

namespace Procedures.Api.Tests.Reports;

public abstract class SavedViewStoreTests(StoreUnderTest store)
{
    private SavedViewStore Views => store.Get<SavedViewStore>();

    [Fact]
    public async Task Saves_at_the_same_moment_keep_to_the_limit()
    {
        var saves = Enumerable
            .Range(0, 12)
            .Select(_ => Task.Run(() => Views.TryAddAsync(NewView(owner: 1), 5, new(0), default)));

        (await Task.WhenAll(saves)).Count(isAdded => isAdded).ShouldBe(5);
    }

    [Fact]
    public async Task A_change_does_not_bring_back_a_deleted_view()
    {
        var view = NewView(owner: 2);
        await Views.TryAddAsync(view, 5, new(0), default);
        await Views.DeleteAsync(view.Id, default);

        (await Views.TryChangeAsync(view, default)).ShouldBeFalse();
        (await Views.ListAsync(view.Owner, _ => false, default)).ShouldBeEmpty();
    }

    private static SavedView NewView(int owner) =>
        new($"{Guid.NewGuid():N}", new(owner), "Mẫu", new Dictionary<string, string>());
}

public sealed class SqliteSavedViewStoreTests(SqliteUnderTest store)
    : SavedViewStoreTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class PostgresSavedViewStoreTests(PostgresUnderTest store)
    : SavedViewStoreTests(store),
        IClassFixture<PostgresUnderTest>;
