/** The deleted DAGs and functions, each with a link to the versions from which it can be restored. */
import { listDeleted } from '@stormglass/client';
import { Link } from 'wouter';
import { versionsAddress } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { usePages } from '../../base/backend/queries.ts';
import { ListEnd } from '../../base/page/ListEnd.tsx';
import { Page } from '../../base/page/Page.tsx';
import { timeText } from '../../base/text/time-text.ts';
import page from '../../base/page/Page.module.css';
import styles from './Versions.module.css';

export function DeletedScreen() {
  const backend = useBackend();
  const { pages, paging } = usePages(['deleted'], (cursor) => listDeleted(backend, { cursor }));
  const rows = pages.flatMap(({ deleted }) => deleted);
  return (
    <Page title="Deleted DAGs and functions" section="DAGs">
      <div className={styles['deleted']}>
        <h2 className={page['title']}>Deleted DAGs and functions</h2>
        {rows.length > 0 && (
          <>
            <p className={page['quiet']}>Open one to see its versions, and to restore it.</p>
            <div className={page['card']}>
              <table className={styles['versions']} aria-label="Deleted, by name">
                <thead>
                  <tr>
                    <th>Name</th>
                    <th style={{ width: 88 }}>Kind</th>
                  </tr>
                </thead>
                <tbody>
                  {rows.map(({ kind, name, id, version, savedAt }) => (
                    <tr key={`${kind} ${id}`}>
                      <td>
                        <p>
                          <Link href={versionsAddress(kind, name, { deleted: id })}>{name}</Link>
                        </p>
                        <p className={page['quiet']}>
                          v{version}
                          {savedAt !== undefined && `, saved ${timeText(savedAt, nowOf(backend))}`}
                        </p>
                      </td>
                      <td>{kind === 'dag' ? 'DAG' : 'function'}</td>
                    </tr>
                  ))}
                </tbody>
              </table>
            </div>
          </>
        )}
        <ListEnd paging={paging} more="More" isEmpty={rows.length === 0}>
          There is no deleted DAG or function to restore.
        </ListEnd>
      </div>
    </Page>
  );
}
